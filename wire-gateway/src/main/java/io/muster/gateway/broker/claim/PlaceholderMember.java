package io.muster.gateway.broker.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.kafka.MusterMembers;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * A second member of Muster's, which keeps a group from being empty while the claim and classic members change places
 * (ADR 15). A broker delays the first rebalance of an empty group by seconds.
 *
 * <p>It supports the protocols of both sides and subscribes to nothing. If its gateway dies, its short session ends. An instance serves one
 * operation, and is confined to the network's thread.
 */
final class PlaceholderMember {

    /** The least that a broker takes by default. A broker that refuses it gets no placeholder. */
    private static final int SESSION_TIMEOUT_MILLIS = 6_000;

    private static final long SUCCESSORS_NANOS = TimeUnit.MILLISECONDS.toNanos(SESSION_TIMEOUT_MILLIS / 2);
    private static final byte[] NO_TOPICS =
            Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of()), (short) 0));

    private final BrokerClaims.Shared shared;
    private final BrokerClaims.Connections connections;
    private final ClaimTask task;
    private final String instanceId;
    private CompletableFuture<Errors> joined = completedFuture(Errors.UNKNOWN_MEMBER_ID);

    /** Sends nothing yet. */
    PlaceholderMember(BrokerClaims.Shared shared, BrokerClaims.Connections connections, ClaimTask task) {
        this.shared = shared;
        this.connections = connections;
        this.task = task;
        this.instanceId = shared.claimName() + MusterMembers.PLACEHOLDER_SUFFIX;
    }

    /**
     * Joins the group, unless it is empty or has members that are not about to leave.
     *
     * @param protocols at least one that all classic members support
     * @return whether the broker lists the placeholder now, also from an earlier try
     */
    CompletableFuture<Boolean> enterBeside(List<MemberKey> leaving, List<String> protocols) {
        return connections.inspector().describe(task.groupId()).thenCompose(group -> {
            if (group.members().isEmpty() || hasOthersThan(leaving, group)) {
                return completedFuture(false);
            }
            return isListed(group) ? completedFuture(true) : enter(protocols);
        });
    }

    /** Completes when the broker has stored the group with the placeholder alone, or with an error if it has not, or if an earlier try has sent the join. */
    CompletableFuture<Errors> leftAlone() {
        return joined;
    }

    /** Leaves once the group has this many other members or a new claim, and after three seconds at the latest. */
    CompletableFuture<Void> leaveFor(int successors) {
        long deadlineNanos = shared.network().nanoTime() + SUCCESSORS_NANOS;
        return connections
                .inspector()
                .await(
                        task.groupId(),
                        group -> group.members().size() > successors || GroupInspector.lists(group, shared.claimName()),
                        () -> shared.network().nanoTime() - deadlineNanos > 0)
                .thenCompose(complete -> leave());
    }

    /** Does nothing upstream if the placeholder is not in the group. */
    CompletableFuture<Void> leave() {
        return connections.others().use(connection -> calls(connection).remove(List.of(key())));
    }

    MemberKey key() {
        return new MemberKey("", instanceId);
    }

    private CompletableFuture<Boolean> enter(List<String> protocols) {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        joined = connections.joins().use(connection -> {
            sent.complete(true);
            return calls(connection).joinBeside(instanceId, SESSION_TIMEOUT_MILLIS, withoutTopics(protocols));
        });
        return CompletableFuture.anyOf(sent, joined)
                .thenCompose(any -> connections.inspector().await(task.groupId(), this::isListed, joined::isDone));
    }

    private boolean isListed(DescribedGroup group) {
        return GroupInspector.lists(group, instanceId);
    }

    private boolean hasOthersThan(List<MemberKey> leaving, DescribedGroup group) {
        Set<MemberKey> known = new HashSet<>(leaving);
        known.add(key());
        return group.members().stream()
                .anyMatch(member -> !known.contains(new MemberKey(member.memberId(), ""))
                        && !known.contains(
                                new MemberKey("", Objects.requireNonNullElse(member.groupInstanceId(), ""))));
    }

    private static List<JoinGroupRequestProtocol> withoutTopics(List<String> protocols) {
        return protocols.stream()
                .map(name -> new JoinGroupRequestProtocol().setName(name).setMetadata(NO_TOPICS))
                .toList();
    }

    private ClaimCalls calls(BrokerConnection connection) {
        return new ClaimCalls(shared, connection, connections.inspector(), task);
    }
}
