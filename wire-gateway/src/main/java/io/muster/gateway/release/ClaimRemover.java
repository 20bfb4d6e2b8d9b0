package io.muster.gateway.release;

import io.muster.core.message.ClassicCommand;
import io.muster.gateway.broker.UpstreamProbe;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.support.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupResult;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.types.SchemaException;

/** Finds one cluster's claims and placeholders at the brokers, and removes them. It touches no other member and no offset. Blocks. */
public final class ClaimRemover implements AutoCloseable {
    /** So many groups' requests are under way at once, and share one timeout. */
    private static final int GROUPS_PER_BATCH = 100;

    private static final String MAY_NOT_READ = "The principal may not READ the group.";

    private final String cluster;
    private final Admin admin;

    /**
     * What the brokers list.
     *
     * @param groupIds all groups
     * @param candidates those that can have a claim
     * @param mayListAll false if the brokers list only the groups that the principal may describe
     * @param failures why some groups may be missing, whatever the ACLs
     */
    public record Listing(List<String> groupIds, List<String> candidates, boolean mayListAll, List<String> failures) {}

    /**
     * What became of the groups, by their ids. A group without a claim is in none of the maps.
     *
     * @param released in a dry run, those that would be
     * @param failed with the reason; these may still have a claim
     * @param foreign with the name of the other cluster that claims it
     */
    public record Report(
            SortedMap<String, ClaimedGroup> released,
            SortedMap<String, String> failed,
            SortedMap<String, String> foreign) {
        Report() {
            this(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        }
    }

    /**
     * Kafka's admin client would try a wrong address or protocol until its timeout, and then not say why. So a probe goes first.
     *
     * @param timeout for each request with its retries
     * @throws UpstreamException if the client properties are unusable, or no broker lets the principal in
     */
    public ClaimRemover(UpstreamConfig config, Duration timeout) throws UpstreamException {
        List<String> servers = new ArrayList<>(config.bootstrapServers());
        servers.subList(0, servers.indexOf(UpstreamProbe.firstAnswer(config).address()))
                .clear();
        int millis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
        Map<String, Object> properties = new HashMap<>(config.clientProperties());
        properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, millis);
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, millis);
        this.cluster = config.clusterName();
        this.admin = Admin.create(properties);
    }

    /** @throws UpstreamException if no broker answers */
    public Listing list() throws UpstreamException {
        ListGroupsResult result = admin.listGroups();
        Set<AclOperation> allowed = UpstreamException.await(
                future(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations()));
        Collection<GroupListing> groups = UpstreamException.await(future(result.valid()));
        List<String> failures = new ArrayList<>();
        UpstreamException.await(future(result.errors())).forEach(failure -> failures.add(reason(failure)));
        if (hasOfflineOffsets()) {
            failures.add("A partition of " + Topic.GROUP_METADATA_TOPIC_NAME + " has no leader.");
        }
        return new Listing(
                groups.stream().map(GroupListing::groupId).toList(),
                groups.stream()
                        .filter(ClaimRemover::canHaveClaim)
                        .map(GroupListing::groupId)
                        .toList(),
                allowed != null && allowed.contains(AclOperation.DESCRIBE),
                failures);
    }

    /** No broker lists the groups of such a partition. False if the principal may not describe the topic. */
    private boolean hasOfflineOffsets() {
        return future(admin.describeTopics(List.of(Topic.GROUP_METADATA_TOPIC_NAME))
                        .allTopicNames())
                .thenApply(topics -> topics.values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition ->
                                partition.leader() == null || partition.leader().isEmpty()))
                .exceptionally(unknown -> false)
                .join();
    }

    /** Older brokers name neither the type nor the state. */
    private static boolean canHaveClaim(GroupListing group) {
        return group.protocol().equals(ClassicCommand.CONSUMER_PROTOCOL)
                && group.type().orElse(GroupType.CLASSIC) == GroupType.CLASSIC
                && !group.groupState().equals(Optional.of(GroupState.EMPTY));
    }

    /** @param execute false for a dry run */
    public Report release(List<String> groupIds, boolean execute) {
        Report report = new Report();
        for (int first = 0; first < groupIds.size(); first += GROUPS_PER_BATCH) {
            List<String> batch = groupIds.subList(first, Math.min(groupIds.size(), first + GROUPS_PER_BATCH));
            Map<String, ClaimedGroup> claimed = find(batch, report);
            if (execute) {
                remove(claimed, report);
            } else {
                claimed.entrySet().stream()
                        .filter(group -> !group.getValue().mayRead())
                        .forEach(group -> report.failed().put(group.getKey(), MAY_NOT_READ));
            }
            claimed.keySet().removeIf(report.failed()::containsKey);
            report.released().putAll(claimed);
        }
        return report;
    }

    /** Returns the groups that have members of this cluster, and reports those that cannot be described or are another cluster's. */
    private Map<String, ClaimedGroup> find(Collection<String> groupIds, Report report) {
        Map<String, ClaimedGroup> claimed = new TreeMap<>();
        admin.describeClassicGroups(groupIds, new DescribeClassicGroupsOptions().includeAuthorizedOperations(true))
                .describedGroups()
                .forEach((groupId, answer) -> {
                    Optional<Throwable> failure = failureOf(answer);
                    if (failure.isEmpty()) {
                        ClassicGroupDescription group = future(answer).join();
                        ClaimedGroup.of(group).ifPresent(found -> claimed.put(groupId, found));
                    } else if (!(failure.get() instanceof ApiException) && groupIds.size() > 1) {
                        // One assignment that the admin client cannot parse fails all groups of its response.
                        claimed.putAll(find(List.of(groupId), report));
                    } else if (!showsThatThereIsNoClaim(failure.get())) {
                        report.failed().put(groupId, reason(failure.get()));
                    }
                });
        claimed.forEach((groupId, group) -> {
            if (!group.cluster().equals(cluster)) {
                report.foreign().put(groupId, group.cluster());
            }
        });
        claimed.keySet().removeIf(report.foreign()::containsKey);
        return claimed;
    }

    /** The group is absent or not a classic one, or its assignment is not one that Muster writes. */
    private static boolean showsThatThereIsNoClaim(Throwable failure) {
        return failure instanceof GroupIdNotFoundException || failure instanceof SchemaException;
    }

    /** Describes the groups again afterwards, because a cluster that still runs may have taken them back. */
    private void remove(Map<String, ClaimedGroup> claimed, Report report) {
        Map<String, List<KafkaFuture<Void>>> answers = new TreeMap<>();
        claimed.forEach((groupId, group) -> answers.put(groupId, startRemoval(groupId, group)));
        // A placeholder may have expired since it was described.
        answers.forEach((groupId, members) -> members.forEach(answer -> failureOf(answer)
                .filter(failure -> !(failure instanceof UnknownMemberIdException))
                .ifPresent(failure -> report.failed().put(groupId, reason(failure)))));
        answers.keySet().removeIf(report.failed()::containsKey);
        find(answers.keySet(), report)
                .keySet()
                .forEach(
                        groupId -> report.failed()
                                .put(
                                        groupId,
                                        "A running cluster of this name has claimed it again. Stop that cluster if you are leaving Muster."));
    }

    private List<KafkaFuture<Void>> startRemoval(String groupId, ClaimedGroup group) {
        List<MemberToRemove> members =
                group.instanceIds().stream().map(MemberToRemove::new).toList();
        RemoveMembersFromConsumerGroupOptions options = new RemoveMembersFromConsumerGroupOptions(members);
        options.reason("muster groups release");
        RemoveMembersFromConsumerGroupResult result = admin.removeMembersFromConsumerGroup(groupId, options);
        return members.stream().map(result::memberResult).toList();
    }

    private static String reason(Throwable failure) {
        return failure instanceof GroupAuthorizationException ? MAY_NOT_READ : String.valueOf(failure.getMessage());
    }

    /** Waits for the answer. */
    private static Optional<Throwable> failureOf(KafkaFuture<?> answer) {
        return future(answer)
                .handle((value, failure) -> Optional.ofNullable(failure).map(Futures::unwrap))
                .join();
    }

    private static <T> CompletableFuture<T> future(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
