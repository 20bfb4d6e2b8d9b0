package io.muster.gateway.kafka.permissions;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.offsets.NameBatches;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Tests one permission each, with a request that needs it and changes nothing. A broker reports a client's operations on a resource
 * only if the client may DESCRIBE that resource, but it honours them regardless (ADR 10).
 *
 * <p>Only a result that follows the authorization counts as allowed. A probe fails if the broker neither allows nor denies.
 */
record PermissionProbes(ClientUpstream upstream) {
    /** The last version that names topics by name. */
    private static final short FETCH = 12;

    private static final int MAX_FETCHES = 3;
    private static final int NO_PARTITION = -1;
    private static final int CONTROLLER_TIMEOUT_MILLIS = 3_000;

    /** With an empty name, the defaults of all brokers, which belong to the cluster. */
    private static final byte BROKER = ConfigResource.Type.BROKER.id();

    private static final Set<Errors> CREATION_ALLOWED =
            Set.of(Errors.NONE, Errors.INVALID_PARTITIONS, Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_TOPIC_EXCEPTION);

    /** With ZooKeeper, only the controller authorizes a creation. */
    private static final Set<Errors> CREATION_DENIED = Set.of(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.NOT_CONTROLLER);

    /** The topics that the client may not create. Validates topics of no partitions, which cost the controller nothing. */
    CompletableFuture<SortedSet<String>> uncreatable(Collection<String> topics) {
        return denied(topics, batch -> {
            CreateTopicsRequestData request =
                    new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(CONTROLLER_TIMEOUT_MILLIS);
            batch.forEach(name -> request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(0).setReplicationFactor((short) 1)));
            return call(ApiKeys.CREATE_TOPICS, request)
                    .thenApply(answer -> ((CreateTopicsResponseData) answer)
                            .topics().stream()
                                    .filter(topic -> isAllowed(topic.errorCode(), CREATION_ALLOWED, CREATION_DENIED))
                                    .map(CreatableTopicResult::name));
        });
    }

    /** The topics that the client may not READ. Fetches a partition that no topic has. */
    CompletableFuture<SortedSet<String>> unreadable(Collection<String> topics) {
        return denied(topics, batch -> {
            List<FetchPartition> none = List.of(new FetchPartition().setPartition(NO_PARTITION));
            FetchRequestData request = new FetchRequestData()
                    .setTopics(batch.stream()
                            .map(name -> new FetchTopic().setTopic(name).setPartitions(none))
                            .toList());
            return fetch(request, MAX_FETCHES)
                    .thenApply(answer -> answer.responses().stream()
                            .filter(PermissionProbes::isReadable)
                            .map(FetchableTopicResponse::topic));
        });
    }

    /** A client that is over a quota gets no topics, which denies nothing. The broker reads the repetition once the throttle time is over. */
    private CompletableFuture<FetchResponseData> fetch(FetchRequestData request, int tries) {
        return upstream.call(ApiKeys.FETCH, (short) Math.min(FETCH, upstream.maxVersion(ApiKeys.FETCH)), request)
                .thenApply(FetchResponseData.class::cast)
                .thenCompose(answer -> {
                    if (!answer.responses().isEmpty() || answer.throttleTimeMs() == 0) {
                        return CompletableFuture.completedFuture(answer);
                    }
                    if (tries == 1) {
                        throw new IllegalStateException("the client's quota keeps throttling a permission check");
                    }
                    return fetch(request, tries - 1);
                });
    }

    /** Whether the client may DELETE the group. Deletes the offsets of no topic. */
    CompletableFuture<Boolean> mayDelete(String groupId) {
        return call(ApiKeys.OFFSET_DELETE, new OffsetDeleteRequestData().setGroupId(groupId))
                .thenApply(answer -> isAllowed(
                        ((OffsetDeleteResponseData) answer).errorCode(),
                        Set.of(
                                Errors.NONE,
                                Errors.GROUP_ID_NOT_FOUND,
                                Errors.NON_EMPTY_GROUP,
                                Errors.INVALID_GROUP_ID,
                                Errors.NOT_COORDINATOR,
                                Errors.COORDINATOR_NOT_AVAILABLE,
                                Errors.COORDINATOR_LOAD_IN_PROGRESS),
                        Set.of(Errors.GROUP_AUTHORIZATION_FAILED)));
    }

    /** Whether the client has DESCRIBE_CONFIGS on the cluster. */
    CompletableFuture<Boolean> mayDescribeClusterConfigs() {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(BROKER)
                        .setResourceName("")
                        .setConfigurationKeys(List.of("broker.id"))));
        return call(ApiKeys.DESCRIBE_CONFIGS, request)
                .thenApply(answer -> ((DescribeConfigsResponseData) answer)
                        .results().stream().anyMatch(result -> isAllowedOnCluster(result.errorCode())));
    }

    /** Whether the client has ALTER_CONFIGS on the cluster. Validates a change of no configs. */
    CompletableFuture<Boolean> mayAlterClusterConfigs() {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData().setValidateOnly(true);
        request.resources()
                .add(new AlterConfigsResource().setResourceType(BROKER).setResourceName(""));
        return call(ApiKeys.INCREMENTAL_ALTER_CONFIGS, request)
                .thenApply(answer -> ((IncrementalAlterConfigsResponseData) answer)
                        .responses().stream().anyMatch(result -> isAllowedOnCluster(result.errorCode())));
    }

    /** Fails if the broker lacks the API. It would close the connection if it were asked. */
    private CompletableFuture<ApiMessage> call(ApiKeys api, ApiMessage request) {
        short version = upstream.maxVersion(api);
        return version < api.oldestVersion()
                ? CompletableFuture.failedFuture(new IllegalStateException("the broker does not support " + api.name))
                : upstream.call(api, version, request);
    }

    /** @param allowed probes a batch, and returns the names that are allowed */
    private static CompletableFuture<SortedSet<String>> denied(
            Collection<String> names, Function<List<String>, CompletableFuture<Stream<String>>> allowed) {
        SortedSet<String> left = new TreeSet<>(names);
        if (left.isEmpty()) {
            return CompletableFuture.completedFuture(left);
        }
        return NameBatches.ask(List.copyOf(left), allowed).thenApply(batches -> {
            batches.forEach(batch -> batch.forEach(left::remove));
            return left;
        });
    }

    private static boolean isReadable(FetchableTopicResponse topic) {
        return topic.partitions().stream()
                .anyMatch(partition -> isAllowed(
                        partition.errorCode(),
                        Set.of(Errors.UNKNOWN_TOPIC_OR_PARTITION),
                        Set.of(Errors.TOPIC_AUTHORIZATION_FAILED)));
    }

    /** A policy is asked only about a change that is authorized. */
    private static boolean isAllowedOnCluster(short errorCode) {
        return isAllowed(
                errorCode, Set.of(Errors.NONE, Errors.POLICY_VIOLATION), Set.of(Errors.CLUSTER_AUTHORIZATION_FAILED));
    }

    /** @throws IllegalStateException for any other error */
    private static boolean isAllowed(short errorCode, Set<Errors> allowed, Set<Errors> denied) {
        Errors error = Errors.forCode(errorCode);
        if (!allowed.contains(error) && !denied.contains(error)) {
            throw new IllegalStateException("the broker answered a permission check with " + error);
        }
        return allowed.contains(error);
    }
}
