package io.muster.gateway.broker.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.MusterMembers;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.ConnectionPool;
import io.muster.gateway.upstream.UpstreamException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatResponse;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.JoinGroupResponse;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.SyncGroupResponse;

/** Sends the requests of one broker operation on one connection, and translates the answers. Confined to the network's thread. */
final class ClaimCalls {
    private static final String PROTOCOL_TYPE = ClassicCommand.CONSUMER_PROTOCOL;
    private static final int REBALANCE_TIMEOUT_MILLIS = 300_000;
    private static final int FIRST_JOIN_TIMEOUT_MILLIS = REBALANCE_TIMEOUT_MILLIS + 5_000;
    private static final int TIMEOUT_MILLIS = ConnectionPool.TIMEOUT_MILLIS;
    private static final int MAX_REJOINS = 5;
    private static final int MAX_FURTHER_GUESSES = 32;
    private static final BrokerOutcome KEEPS_REBALANCING =
            new BrokerOutcome.Unavailable("the group keeps rebalancing upstream");

    private final SessionTimeouts timeouts;
    private final String claimName;
    private final BrokerConnection connection;
    private final GroupInspector inspector;
    private final OperationTask task;
    private final String groupId;

    /** What the assignment of a new generation names; nothing once the broker has refused that as too large. */
    private SortedMap<String, Integer> firstPartitions;

    /** Whether a fence has found that an earlier one began a generation and never synced it. */
    private boolean replacesUnsynced;

    ClaimCalls(
            OperationsAtBroker.Shared shared,
            BrokerConnection connection,
            GroupInspector inspector,
            OperationTask task) {
        this.timeouts = shared.timeouts();
        this.claimName = shared.claimName();
        this.connection = connection;
        this.inspector = inspector;
        this.task = task;
        this.groupId = task.groupId();
        this.firstPartitions = asked().partitionCounts();
    }

    /**
     * Joins with the longest session timeout that the broker takes, up to this one.
     *
     * @param before the group just before this
     */
    CompletableFuture<BrokerOutcome> join(int sessionTimeoutMillis, DescribedGroup before) {
        boolean isAbsent = before.errorCode() == Errors.GROUP_ID_NOT_FOUND.code() && GroupInspector.isVacant(before);
        ClaimSubscription asked = asked().subscription();
        return (isAbsent ? completedFuture(asked) : keepingAllOffsets(asked))
                .thenCompose(topics -> join(sessionTimeoutMillis, before, topics));
    }

    /** What a first assignment shall name. Operations other than a join leave that to a fence. */
    private BrokerOperation.Join asked() {
        return task.operation() instanceof BrokerOperation.Join join ? join : new BrokerOperation.Join(0);
    }

    /** A member that was replaced keeps the assignment and the subscription that it had. */
    private BrokerOutcome joined(Entry entry, int sessionTimeoutMillis) {
        StoredClaim now = new StoredClaim(entry.synced().filter(any -> !entry.inPlace()), entry.topics());
        return new BrokerOutcome.Joined(
                entry.identity(),
                sessionTimeoutMillis,
                entry.inPlace(),
                OffsetsDigest.UNKNOWN,
                !asked().partitionCounts().isEmpty() && now.assigns(asked().partitionCounts()),
                now.assignment().isPresent() && !asked().subscription().isEmpty()
                        ? now.coverageOf(asked().subscription())
                        : ClaimSubscription.Coverage.UNKNOWN);
    }

    private CompletableFuture<BrokerOutcome> join(
            int sessionTimeoutMillis, DescribedGroup before, ClaimSubscription topics) {
        int asked = timeouts.atMost(sessionTimeoutMillis);
        return enter(before, topics, asked, FIRST_JOIN_TIMEOUT_MILLIS, MAX_REJOINS)
                .thenCompose(entry -> switch (entry.error()) {
                    case NONE -> completedFuture(joined(entry, asked));
                    case INVALID_SESSION_TIMEOUT -> joinShorterThan(asked, before, topics);
                    case REBALANCE_IN_PROGRESS -> completedFuture(KEEPS_REBALANCING);
                    default -> refusal(entry.error());
                });
    }

    private CompletableFuture<BrokerOutcome> joinShorterThan(
            int refusedMillis, DescribedGroup before, ClaimSubscription topics) {
        OptionalInt shorter = timeouts.onRefused(refusedMillis);
        return shorter.isPresent()
                ? join(shorter.getAsInt(), before, topics)
                : completedFuture(
                        new BrokerOutcome.Unavailable("upstream takes no session timeout of 30 seconds or more"));
    }

    /** These topics, and all that have offsets. An offset that comes after this is new, and so has a whole retention before it. */
    private CompletableFuture<ClaimSubscription> keepingAllOffsets(ClaimSubscription topics) {
        return inspector.topicsWithOffsets(groupId).thenApply(topics::plus);
    }

    /**
     * Replaces our member. Before that, the member rejoins under its id if its assignment or subscription has to change, if an earlier
     * attempt at that has left the group rebalancing, or if its identity is provisional. In this order the next fence can prove after any
     * failure that the claim never left (ADR 3).
     *
     * @param before the group just before this
     */
    CompletableFuture<BrokerOutcome> fence(BrokerOperation.Fence fence, DescribedGroup before) {
        StoredClaim stored = StoredClaim.in(before, claimName);
        boolean isAloneOnRecord = before.members().size() == 1
                && before.members().get(0).memberId().equals(fence.replaced().memberId());
        boolean rejoins = isAloneOnRecord && (!GroupInspector.isStable(before) || stored.needsRebalanceFor(fence));
        if (rejoins) {
            return (fence.dropsOthers()
                            ? completedFuture(fence.subscription())
                            : keepingAllOffsets(fence.subscription()))
                    .thenCompose(topics -> reassign(fence, fence.partitionCounts(), topics, stored.assignment()))
                    .thenCompose(next -> replace(fence, before, next));
        }
        replacesUnsynced = GroupInspector.awaitsSync(before) && GroupInspector.lists(before, claimName);
        // A broker that loads the group goes by the replacement's metadata, so that must not lack a topic either.
        return (stored.covers(fence.subscription())
                        ? completedFuture(stored.subscription())
                        : keepingAllOffsets(fence.subscription()))
                .thenCompose(topics -> replace(fence, before, new StoredClaim(stored.assignment(), topics)));
    }

    /**
     * Gives what the broker has afterwards. If it refuses too large a record, the claim does without the partitions, and then without the
     * topics' names.
     */
    private CompletableFuture<StoredClaim> reassign(
            BrokerOperation.Fence fence,
            SortedMap<String, Integer> partitionCounts,
            ClaimSubscription topics,
            Optional<ClaimAssignment> stored) {
        ClaimIdentity recorded = fence.replaced();
        JoinGroupRequestData request =
                joinRequest(topics, fence.sessionTimeoutMillis()).setMemberId(recorded.memberId());
        return join(request, TIMEOUT_MILLIS).thenCompose(joined -> {
            if (joined.errorCode() != Errors.NONE.code()) {
                // The replacement finds out what became of the claim.
                return completedFuture(new StoredClaim(stored, topics));
            }
            // A provisional identity is one generation older than the first assignment.
            int firstGeneration = stored.map(ClaimAssignment::firstGeneration)
                    .filter(first -> first < recorded.generation())
                    .orElse(recorded.generation());
            ClaimAssignment next = new ClaimAssignment(partitionCounts, identityOf(joined), firstGeneration, topics);
            return sync(next, claimName).thenCompose(synced -> {
                if (synced.error() == Errors.NONE) {
                    // The sync of the first join may have come before this one.
                    return completedFuture(new StoredClaim(
                            ClaimAssignment.parse(synced.data().assignment())
                                    .map(kept -> kept.heldSince(firstGeneration)),
                            topics));
                }
                if (!partitionCounts.isEmpty()) {
                    return reassign(fence, Collections.emptySortedMap(), topics, stored);
                }
                return mayBeTooLarge(topics, synced.error())
                        ? reassign(fence, partitionCounts, ClaimSubscription.ALL, stored)
                        : CompletableFuture.failedFuture(
                                new UpstreamException("the claim's assignment cannot be stored ("
                                        + synced.error().name() + ")"));
            });
        });
    }

    /** A broker has no error of its own for a group that exceeds the size of a record. */
    private static boolean mayBeTooLarge(ClaimSubscription topics, Errors error) {
        return error == Errors.UNKNOWN_SERVER_ERROR && !topics.all();
    }

    private CompletableFuture<BrokerOutcome> replace(
            BrokerOperation.Fence fence, DescribedGroup before, StoredClaim stored) {
        return enter(before, stored.subscription(), fence.sessionTimeoutMillis(), TIMEOUT_MILLIS, MAX_REJOINS)
                .thenCompose(entry -> switch (entry.error()) {
                    case NONE -> completedFuture(fenced(fence, entry, stored.assignment()));
                    case INVALID_SESSION_TIMEOUT ->
                        completedFuture(new BrokerOutcome.Lost("upstream does not take the session timeout any more"));
                    case REBALANCE_IN_PROGRESS -> completedFuture(KEEPS_REBALANCING);
                    default -> refusal(entry.error());
                });
    }

    /** An assignment counts only in its own generation. */
    private BrokerOutcome fenced(BrokerOperation.Fence fence, Entry entry, Optional<ClaimAssignment> assignment) {
        int generation = entry.identity().generation();
        Optional<ClaimAssignment> current = entry.inPlace()
                ? assignment.filter(any -> any.author().generation() == generation)
                : Optional.of(firstAssignment(entry.identity(), entry.topics()));
        int ownRebalances =
                generation - current.map(ClaimAssignment::firstGeneration).orElse(generation);
        StoredClaim now = new StoredClaim(current, entry.topics());
        return new BrokerOutcome.Fenced(
                entry.identity(),
                entry.inPlace(),
                ownRebalances,
                now.assigns(fence.partitionCounts()),
                now.coverageOf(fence.subscription()));
    }

    /**
     * Joins as another static member, which prefers the claim's protocol and also supports these. If it is the only member of its
     * generation it syncs, and the broker then stores the group.
     */
    CompletableFuture<Errors> joinBeside(
            String instanceId,
            int sessionTimeoutMillis,
            List<JoinGroupRequestData.JoinGroupRequestProtocol> protocols) {
        return keepingAllOffsets(ClaimSubscription.NONE).thenCompose(topics -> {
            JoinGroupRequestData request =
                    joinRequest(topics, sessionTimeoutMillis).setGroupInstanceId(instanceId);
            request.protocols().addAll(protocols);
            return join(request, TIMEOUT_MILLIS).thenCompose(joined -> {
                if (joined.errorCode() != Errors.NONE.code()) {
                    return completedFuture(Errors.forCode(joined.errorCode()));
                }
                return joined.members().size() == 1
                        ? sync(firstAssignment(identityOf(joined), topics), instanceId)
                                .thenApply(SyncGroupResponse::error)
                        : completedFuture(Errors.REBALANCE_IN_PROGRESS);
            });
        });
    }

    /** How a JoinGroup, and the SyncGroup that may have to follow, ended; the rest counts without an error only. */
    private record Entry(
            Errors error,
            ClaimIdentity identity,
            boolean inPlace,
            ClaimSubscription topics,
            Optional<ClaimAssignment> synced) {
        Entry(Errors error, ClaimIdentity identity, boolean inPlace, ClaimSubscription topics) {
            this(error, identity, inPlace, topics, Optional.empty());
        }
    }

    private CompletableFuture<Entry> enter(
            DescribedGroup before, ClaimSubscription topics, int sessionTimeoutMillis, int timeoutMillis, int tries) {
        return join(joinRequest(topics, sessionTimeoutMillis), timeoutMillis)
                .thenCompose(joined -> syncIfNeeded(joined, topics, GroupInspector.lists(before, claimName)))
                .thenCompose(entry -> entry.error() == Errors.REBALANCE_IN_PROGRESS && tries > 1
                        ? enter(before, topics, sessionTimeoutMillis, timeoutMillis, tries - 1)
                        : completedFuture(entry))
                .thenCompose(entry -> {
                    if (entry.error() == Errors.UNKNOWN_SERVER_ERROR && !firstPartitions.isEmpty()) {
                        firstPartitions = Collections.emptySortedMap();
                        return enter(before, topics, sessionTimeoutMillis, timeoutMillis, tries);
                    }
                    return mayBeTooLarge(entry.topics(), entry.error())
                            ? enter(before, ClaimSubscription.ALL, sessionTimeoutMillis, timeoutMillis, tries)
                            : completedFuture(entry);
                });
    }

    private CompletableFuture<Entry> syncIfNeeded(
            JoinGroupResponseData joined, ClaimSubscription topics, boolean wasListed) {
        ClaimIdentity identity = identityOf(joined);
        Errors error = Errors.forCode(joined.errorCode());
        if (error != Errors.NONE || joined.skipAssignment()) {
            return completedFuture(new Entry(error, identity, joined.skipAssignment(), topics));
        }
        if (joined.members().size() > 1) {
            // The placeholder of an operation that failed does not rejoin, and so is gone from the next generation.
            long others = joined.members().stream()
                            .filter(member -> !MusterMembers.isPlaceholder(member.groupInstanceId()))
                            .count()
                    - 1;
            return completedFuture(new Entry(
                    others > 0 ? Errors.GROUP_MAX_SIZE_REACHED : Errors.REBALANCE_IN_PROGRESS,
                    identity,
                    false,
                    topics));
        }
        // Kafka names the replaced member as the leader. Other brokers name the new one, but a stable group ignores its
        // assignment.
        ClaimAssignment offered = firstAssignment(identity, topics);
        return sync(offered, claimName).thenApply(synced -> {
            boolean ignored = !ClaimAssignment.parse(synced.data().assignment()).equals(Optional.of(offered));
            boolean inPlace = !joined.leader().equals(joined.memberId()) || (wasListed && ignored);
            return new Entry(
                    synced.error(), identity, inPlace, topics, ignored ? Optional.empty() : Optional.of(offered));
        });
    }

    /**
     * A broker that loads the group forgets a member whose first join is not complete. If a fence then begins the very next generation,
     * nobody has joined in between. The same holds if the only generation in between is that of a fence that was cut short.
     */
    private ClaimAssignment firstAssignment(ClaimIdentity identity, ClaimSubscription topics) {
        int first = identity.generation();
        if (task.operation() instanceof BrokerOperation.Fence fence) {
            int rise = first - fence.replaced().generation();
            if (rise == 1 || (rise == 2 && replacesUnsynced)) {
                first = fence.replaced().generation();
            }
        }
        return new ClaimAssignment(firstPartitions, identity, first, topics);
    }

    private static ClaimIdentity identityOf(JoinGroupResponseData joined) {
        return new ClaimIdentity(joined.memberId(), joined.generationId());
    }

    private CompletableFuture<JoinGroupResponseData> join(JoinGroupRequestData request, int timeoutMillis) {
        return call(new JoinGroupRequest.Builder(request), timeoutMillis)
                .thenApply(response -> ((JoinGroupResponse) response).data());
    }

    private JoinGroupRequestData joinRequest(ClaimSubscription topics, int sessionTimeoutMillis) {
        JoinGroupRequestData.JoinGroupRequestProtocolCollection protocols =
                new JoinGroupRequestData.JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                .setName(claimName)
                .setMetadata(ClaimMetadata.of(task.marks().current(), topics)));
        return new JoinGroupRequestData()
                .setGroupId(groupId)
                .setMemberId("")
                .setGroupInstanceId(claimName)
                .setProtocolType(PROTOCOL_TYPE)
                .setProtocols(protocols)
                .setSessionTimeoutMs(sessionTimeoutMillis)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MILLIS);
    }

    private CompletableFuture<SyncGroupResponse> sync(ClaimAssignment assignment, String instanceId) {
        ClaimIdentity identity = assignment.author();
        SyncGroupRequestData data = new SyncGroupRequestData()
                .setGroupId(groupId)
                .setGenerationId(identity.generation())
                .setMemberId(identity.memberId())
                .setGroupInstanceId(instanceId)
                .setProtocolType(PROTOCOL_TYPE)
                .setProtocolName(claimName)
                .setAssignments(List.of(new SyncGroupRequestData.SyncGroupRequestAssignment()
                        .setMemberId(identity.memberId())
                        .setAssignment(assignment.toBytes())));
        return call(new SyncGroupRequest.Builder(data), TIMEOUT_MILLIS).thenApply(SyncGroupResponse.class::cast);
    }

    CompletableFuture<BrokerOutcome> heartbeat(ClaimIdentity identity) {
        return sendHeartbeat(identity)
                .thenCompose(error ->
                        error == Errors.NONE ? completedFuture(new BrokerOutcome.HeartbeatOk()) : refusal(error));
    }

    /**
     * The identity of a member whose join waits, from this guess upwards. No request tells a group's generation, but a heartbeat tells
     * whether it is right. Empty if the join is over, or the group has had too many generations since.
     */
    CompletableFuture<Optional<ClaimIdentity>> findGeneration(ClaimIdentity guess) {
        return findGeneration(guess, MAX_FURTHER_GUESSES);
    }

    private CompletableFuture<Optional<ClaimIdentity>> findGeneration(ClaimIdentity guess, int furtherGuesses) {
        return sendHeartbeat(guess).thenCompose(error -> {
            if (error == Errors.ILLEGAL_GENERATION && furtherGuesses > 0) {
                return findGeneration(new ClaimIdentity(guess.memberId(), guess.generation() + 1), furtherGuesses - 1);
            }
            return completedFuture(error == Errors.REBALANCE_IN_PROGRESS ? Optional.of(guess) : Optional.empty());
        });
    }

    private CompletableFuture<Errors> sendHeartbeat(ClaimIdentity identity) {
        HeartbeatRequestData data = new HeartbeatRequestData()
                .setGroupId(groupId)
                .setGenerationId(identity.generation())
                .setMemberId(identity.memberId())
                .setGroupInstanceId(claimName);
        return call(new HeartbeatRequest.Builder(data), TIMEOUT_MILLIS)
                .thenApply(response -> ((HeartbeatResponse) response).error());
    }

    CompletableFuture<BrokerOutcome> leave(ClaimIdentity identity) {
        MemberIdentity member = new MemberIdentity()
                .setMemberId(identity.memberId())
                .setGroupInstanceId(claimName)
                .setReason("the group is given up by " + claimName);
        return call(new LeaveGroupRequest.Builder(groupId, List.of(member)), TIMEOUT_MILLIS)
                .thenCompose(response -> {
                    Errors error = ((LeaveGroupResponse) response).error();
                    boolean gone = error == Errors.NONE
                            || error == Errors.UNKNOWN_MEMBER_ID
                            || error == Errors.GROUP_ID_NOT_FOUND;
                    return gone ? completedFuture(new BrokerOutcome.Left()) : refusal(error);
                });
    }

    /** Removes members, at least one; those that are gone already do not matter. Fails if the broker refuses the request. */
    CompletableFuture<Void> remove(List<MemberKey> members) {
        List<MemberIdentity> leaving = members.stream()
                .map(member -> new MemberIdentity()
                        .setMemberId(member.memberId())
                        .setGroupInstanceId(member.instanceId().isEmpty() ? null : member.instanceId())
                        .setReason("the group is taken over by " + claimName))
                .toList();
        return call(new LeaveGroupRequest.Builder(groupId, leaving), TIMEOUT_MILLIS)
                .thenCompose(response -> {
                    Errors error = ((LeaveGroupResponse) response).topLevelError();
                    return error == Errors.NONE || error == Errors.UNKNOWN_MEMBER_ID
                            ? completedFuture(null)
                            : CompletableFuture.failedFuture(new UpstreamException(
                                    "the classic members cannot be removed (" + error.name() + ")"));
                });
    }

    private CompletableFuture<AbstractResponse> call(AbstractRequest.Builder<?> request, int timeoutMillis) {
        return task.begin()
                ? connection.call(request, timeoutMillis)
                : CompletableFuture.failedFuture(new UpstreamException("the operation was given up"));
    }

    private CompletableFuture<BrokerOutcome> refusal(Errors error) {
        return switch (error) {
            case INCONSISTENT_GROUP_PROTOCOL, GROUP_MAX_SIZE_REACHED, GROUP_ID_NOT_FOUND ->
                inspector.describe(groupId).thenApply(group -> GroupOccupants.of(group, error));
            case UNKNOWN_MEMBER_ID ->
                completedFuture(new BrokerOutcome.Lost("upstream has no member of ours any more", true));
            case FENCED_INSTANCE_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS ->
                completedFuture(
                        new BrokerOutcome.Lost("upstream does not know our member any more (" + error.name() + ")"));
            default -> completedFuture(unavailable(groupId, error));
        };
    }

    /** The outcome for an error that says nothing about who has the group. */
    static BrokerOutcome.Unavailable unavailable(String groupId, Errors error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
                new BrokerOutcome.Unavailable("upstream's coordinator is away (" + error.name() + ")");
            case GROUP_AUTHORIZATION_FAILED ->
                new BrokerOutcome.Unavailable("Muster's own principal may not READ group " + groupId);
            default -> new BrokerOutcome.Unavailable("upstream answered " + error.name() + ": " + error.message());
        };
    }
}
