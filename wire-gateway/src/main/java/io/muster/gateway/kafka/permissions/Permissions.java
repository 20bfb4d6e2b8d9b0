package io.muster.gateway.kafka.permissions;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.offsets.NameBatches;
import io.muster.support.Futures;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a client's permissions by asking the broker on the client's own connection. Checks fail if the broker is unreachable or closes
 * the connection, as it does for an unauthenticated client. Thread-safe.
 */
public final class Permissions {
    /** The last version that gives operations of groups that do not exist. */
    private static final short DESCRIBE_GROUPS = 5;

    /** The last version that gives the operations of the cluster. */
    private static final short METADATA = 10;

    /** An older upstream reports no operations, so they are probed. */
    private static final short FIRST_METADATA_WITH_OPERATIONS = 8;

    private final ClientUpstream upstream;
    private final Duration refreshInterval;
    private final AllowedNames readableGroups;
    private final AllowedNames describableTopics;
    private final AllowedNames undecidedJoins;
    private final GroupReads reads;
    private final PendingChecks<String, Boolean> pendingReads;
    private final OrderedReads ordered;
    private final TopicDescribes describes;
    private final PermissionProbes probes;

    public Permissions(ClientUpstream upstream, PermissionRefresh refresh, PermissionMemory memory) {
        this.upstream = upstream;
        this.refreshInterval = refresh.interval();
        this.readableGroups = new AllowedNames(refresh, memory);
        this.describableTopics = new AllowedNames(refresh, memory);
        this.undecidedJoins = new AllowedNames(refresh, memory);
        this.reads = new GroupReads(upstream, readableGroups);
        this.pendingReads = new PendingChecks<>(readableGroups, reads::ask);
        this.probes = new PermissionProbes(upstream);
        this.ordered = new OrderedReads(reads);
        this.describes = new TopicDescribes(upstream, describableTopics);
    }

    /** How long an answer of the broker may be used. */
    public Duration refreshInterval() {
        return refreshInterval;
    }

    /** Asks the broker whether the client may READ the group, unless that question is on its way already. */
    public CompletableFuture<Boolean> mayRead(String groupId) {
        return pendingReads.ask(groupId);
    }

    /**
     * Like {@link #mayRead}, but a permission also counts for the join's retries, until {@link #onJoinDecided} or for the refresh interval.
     * In a burst, their checks would keep the broker from the requests that the joins wait for.
     */
    public CompletableFuture<Boolean> mayJoin(String groupId) {
        if (undecidedJoins.isFresh(groupId) && readableGroups.isFresh(groupId)) {
            return CompletableFuture.completedFuture(true);
        }
        long askedIn = undecidedJoins.authentication();
        return mayRead(groupId).thenApply(may -> {
            undecidedJoins.remember(groupId, may, askedIn);
            return may;
        });
    }

    /** The next join of this group is a new one. */
    public void onJoinDecided(String groupId) {
        undecidedJoins.remember(groupId, false, undecidedJoins.authentication());
    }

    /** Whether READ on the group is cached for this connection. An expired entry still counts and is refreshed in the background. */
    public boolean hasCachedRead(String groupId) {
        return reads.isCached(groupId);
    }

    /** Like {@link #hasCachedRead}, but an expired entry does not count. */
    public boolean hasFreshRead(String groupId) {
        return reads.isCachedAndFresh(groupId);
    }

    /**
     * Whether it may READ the group, as {@link #hasCachedRead} knows it or else as the broker says it. Answers come in the order of the
     * calls; to be called on the connection's event loop.
     */
    public CompletableFuture<Boolean> mayReadInOrder(String groupId) {
        return ordered.allowed(groupId);
    }

    /** Whether a call of {@link #mayReadInOrder} has no answer yet. On the connection's event loop. */
    public boolean awaitsReadInOrder(String groupId) {
        return ordered.isPending(groupId);
    }

    /** Whether the broker has answered a check of READ on this group with NOT_COORDINATOR since the last call. */
    public boolean takeNotCoordinator(String groupId) {
        return reads.takeNotCoordinator(groupId);
    }

    /** Clears the cache because the client is re-authenticating or gone. */
    public void clearCache() {
        readableGroups.clear();
        describableTopics.clear();
        undecidedJoins.clear();
    }

    /** What it may do with each of these groups, whether they exist or not. */
    public CompletableFuture<Map<String, GroupAccess>> groups(Collection<String> groupIds) {
        if (groupIds.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return NameBatches.ask(groupIds.stream().distinct().toList(), this::access)
                .thenApply(batches -> {
                    Map<String, GroupAccess> all = new HashMap<>();
                    batches.forEach(all::putAll);
                    return all;
                });
    }

    /** Why the client may not delete each of these groups or its offsets; NONE if it may. */
    public CompletableFuture<Map<String, Errors>> deletionErrors(Collection<String> groupIds) {
        return groups(groupIds)
                .thenCompose(access -> Futures.all(groupIds.stream()
                        .distinct()
                        .map(id -> deletionError(id, access.get(id)).thenApply(error -> Map.entry(id, error)))
                        .toList()))
                .thenApply(errors -> errors.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private CompletableFuture<Errors> deletionError(String groupId, @Nullable GroupAccess access) {
        if (access == null || (access.error() != Errors.NONE && access.mayDescribe())) {
            return CompletableFuture.completedFuture(
                    access == null ? Errors.COORDINATOR_NOT_AVAILABLE : access.error());
        }
        CompletableFuture<Boolean> may = access.mayDescribe()
                ? CompletableFuture.completedFuture(access.may(AclOperation.DELETE))
                : probes.mayDelete(groupId);
        return may.thenApply(allowed -> allowed ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED);
    }

    private CompletableFuture<Map<String, GroupAccess>> access(List<String> groupIds) {
        DescribeGroupsRequestData request =
                new DescribeGroupsRequestData().setGroups(groupIds).setIncludeAuthorizedOperations(true);
        short version = (short) Math.min(DESCRIBE_GROUPS, upstream.maxVersion(ApiKeys.DESCRIBE_GROUPS));
        return upstream.call(ApiKeys.DESCRIBE_GROUPS, version, request).thenApply(answer -> {
            Map<String, GroupAccess> access = new HashMap<>();
            ((DescribeGroupsResponseData) answer)
                    .groups()
                    .forEach(group -> access.put(
                            group.groupId(),
                            new GroupAccess(
                                    Errors.forCode(group.errorCode()),
                                    group.authorizedOperations(),
                                    BrokerGroupUse.of(group))));
            return access;
        });
    }

    /** Asks the broker which of the topics the client may not DESCRIBE. */
    public CompletableFuture<SortedSet<String>> undescribable(Collection<String> topics) {
        return describes.ask(topics);
    }

    /** The topics that the client may not DESCRIBE, using the cache. Expired entries still count and are refreshed in the background. */
    public CompletableFuture<SortedSet<String>> undescribableCached(Collection<String> topics) {
        return describes.askUnlessCached(topics);
    }

    /** The partition count of each topic that the client may DESCRIBE; 0 if the topic is missing. */
    public CompletableFuture<Map<String, Integer>> describable(Collection<String> topics) {
        return topics.isEmpty()
                ? CompletableFuture.completedFuture(Map.of())
                : metadata(topics, false)
                        .thenApply(answer -> answer.topics().stream()
                                .filter(topic -> !hidesTopic(topic.errorCode()))
                                .collect(Collectors.toMap(
                                        MetadataResponseTopic::name,
                                        topic -> topic.partitions().size())));
    }

    /** Kafka's error for each topic that is missing or that the client may not READ. */
    public CompletableFuture<SortedMap<String, Errors>> readErrors(Collection<String> topics) {
        return topics.isEmpty()
                ? CompletableFuture.completedFuture(new TreeMap<>())
                : metadata(topics, true)
                        .thenCompose(answer -> probes.unreadable(names(answer, Permissions::isUnreported))
                                .thenApply(denied -> readErrors(answer, denied)));
    }

    private static SortedMap<String, Errors> readErrors(TopicAccess answer, Set<String> deniedByProbe) {
        SortedMap<String, Errors> errors = new TreeMap<>();
        answer.topics().forEach(topic -> {
            if (isUnreported(topic) ? deniedByProbe.contains(topic.name()) : !has(topic, AclOperation.READ)) {
                errors.put(topic.name(), Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (isAbsent(topic)) {
                errors.put(topic.name(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
            }
        });
        return errors;
    }

    /** The topics that the client may not CREATE under either a topic or a cluster permission. */
    public CompletableFuture<SortedSet<String>> uncreatable(Collection<String> topics) {
        return metadata(topics, true).thenCompose(answer -> {
            if (answer.allowsOnCluster(AclOperation.CREATE)) {
                return CompletableFuture.completedFuture(new TreeSet<>());
            }
            SortedSet<String> notAllowed = names(answer, topic -> !has(topic, AclOperation.CREATE));
            return answer.reportsCluster() && answer.topics().stream().noneMatch(Permissions::isUnreported)
                    ? CompletableFuture.completedFuture(notAllowed)
                    : probes.uncreatable(notAllowed);
        });
    }

    /** Whether the client has DESCRIBE on the cluster, which makes every group visible. */
    public CompletableFuture<Boolean> mayDescribeCluster() {
        return metadata(List.of(), true).thenApply(answer -> answer.allowsOnCluster(AclOperation.DESCRIBE));
    }

    public CompletableFuture<Boolean> mayDescribeClusterConfigs() {
        return mayOnCluster(AclOperation.DESCRIBE_CONFIGS, probes::mayDescribeClusterConfigs);
    }

    public CompletableFuture<Boolean> mayAlterClusterConfigs() {
        return mayOnCluster(AclOperation.ALTER_CONFIGS, probes::mayAlterClusterConfigs);
    }

    private CompletableFuture<Boolean> mayOnCluster(
            AclOperation operation, Supplier<CompletableFuture<Boolean>> probe) {
        return metadata(List.of(), true)
                .thenCompose(answer -> answer.reportsCluster()
                        ? CompletableFuture.completedFuture(answer.allowsOnCluster(operation))
                        : probe.get());
    }

    private record TopicAccess(int clusterAuthorizedOperations, List<MetadataResponseTopic> topics) {
        boolean allowsOnCluster(AclOperation operation) {
            return has(clusterAuthorizedOperations, operation);
        }

        /** A client that may not DESCRIBE the cluster is told of no operation on it. */
        boolean reportsCluster() {
            return allowsOnCluster(AclOperation.DESCRIBE);
        }
    }

    private CompletableFuture<TopicAccess> metadata(Collection<String> topics, boolean withOperations) {
        return NameBatches.ask(topics.stream().distinct().toList(), batch -> metadataOfBatch(batch, withOperations))
                .thenApply(answers -> new TopicAccess(
                        answers.get(0).clusterAuthorizedOperations(),
                        answers.stream()
                                .flatMap(answer -> answer.topics().stream())
                                .toList()));
    }

    private CompletableFuture<MetadataResponseData> metadataOfBatch(List<String> topics, boolean withOperations) {
        short version = (short) Math.min(METADATA, upstream.maxVersion(ApiKeys.METADATA));
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setIncludeClusterAuthorizedOperations(withOperations && version >= FIRST_METADATA_WITH_OPERATIONS)
                .setIncludeTopicAuthorizedOperations(withOperations && version >= FIRST_METADATA_WITH_OPERATIONS)
                .setTopics(topics.stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList());
        return upstream.call(ApiKeys.METADATA, version, request).thenApply(MetadataResponseData.class::cast);
    }

    private static SortedSet<String> names(TopicAccess answer, Predicate<MetadataResponseTopic> which) {
        SortedSet<String> names = new TreeSet<>();
        answer.topics().stream().filter(which).map(MetadataResponseTopic::name).forEach(names::add);
        return names;
    }

    /** A topic that the broker failed to check is also hidden. */
    static boolean hidesTopic(short errorCode) {
        return errorCode == Errors.TOPIC_AUTHORIZATION_FAILED.code() || isUndecided(Errors.forCode(errorCode));
    }

    /** These errors can precede the authorization, so they grant nothing. */
    static boolean isUndecided(Errors error) {
        return error == Errors.UNKNOWN_SERVER_ERROR || error == Errors.ILLEGAL_SASL_STATE;
    }

    /** Whether the broker has withheld the topic's operations. */
    private static boolean isUnreported(MetadataResponseTopic topic) {
        return topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()
                || (!hidesTopic(topic.errorCode()) && topic.topicAuthorizedOperations() == GroupAccess.UNKNOWN);
    }

    private static boolean isAbsent(MetadataResponseTopic topic) {
        return topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()
                || topic.errorCode() == Errors.INVALID_TOPIC_EXCEPTION.code();
    }

    private static boolean has(MetadataResponseTopic topic, AclOperation operation) {
        return !hidesTopic(topic.errorCode()) && has(topic.topicAuthorizedOperations(), operation);
    }

    static boolean has(int operations, AclOperation operation) {
        return operations != GroupAccess.UNKNOWN && (operations & (1 << operation.code())) != 0;
    }
}
