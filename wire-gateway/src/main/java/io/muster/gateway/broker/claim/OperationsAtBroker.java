package io.muster.gateway.broker.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.migration.MemberSwap;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimLineage;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.ConnectionPool;
import io.muster.gateway.broker.producer.ProducerFencer;
import io.muster.gateway.broker.seek.SeekRequests;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;

/**
 * Executes the operations that go to one broker, on connections and in queues that no other broker shares. A first join blocks its
 * connection for the broker's initial rebalance delay, so first joins have connections of their own. Confined to the network's thread.
 */
final class OperationsAtBroker {

    private static final int OTHER_CONNECTIONS = 32;

    private final Node broker;
    private final Shared shared;
    private final ConnectionPool joins;
    private final ConnectionPool others;
    private final GroupInspector inspector;
    private final ClaimWindow window;

    /**
     * What the brokers of a cluster have in common.
     *
     * @param joinConnections the most connections for first joins, per broker
     */
    record Shared(
            BrokerNetwork network,
            String claimName,
            SessionTimeouts timeouts,
            int joinConnections,
            SeekRequests seeks,
            ProducerFencer producers) {}

    /** Opens no connection yet. */
    OperationsAtBroker(Node broker, Shared shared) {
        this.broker = broker;
        this.shared = shared;
        this.joins = new ConnectionPool(shared.network(), broker, shared.joinConnections());
        this.others = new ConnectionPool(shared.network(), broker, OTHER_CONNECTIONS);
        this.inspector = new GroupInspector(shared.network(), broker);
        this.window = new ClaimWindow(shared.network(), shared.network()::nanoTime, shared.joinConnections());
    }

    /** Gives the end of the operation, or fails if the broker did not answer. */
    CompletableFuture<BrokerOutcome> execute(OperationTask task) {
        return switch (task.operation()) {
            case BrokerOperation.Heartbeat(var identity) ->
                others.use(connection -> calls(connection, task).heartbeat(identity));
            case BrokerOperation.Join join when join.deferrable() -> describeAndJoin(task, join.sessionTimeoutMillis());
            case BrokerOperation.Join join -> joinNow(task, join.sessionTimeoutMillis());
            case BrokerOperation.Prioritize _ ->
                throw new IllegalArgumentException("Prioritize is never sent to a broker");
            case BrokerOperation.Fence fence -> fence(task, fence);
            case BrokerOperation.Leave leave ->
                leave.successors().count() == 0
                        ? leave(task, leave)
                        : migrate(task, new MemberSwap(leave, shared.claimName()));
            case BrokerOperation.CheckExistence check -> checkExistence(task, check);
            case BrokerOperation.AskGateways _ ->
                throw new IllegalArgumentException("a gateway answers this without a broker");
            case BrokerOperation.ReadMembers read -> readMembers(task, read);
            case BrokerOperation.TakeOver takeOver -> migrate(task, new MemberSwap(takeOver, shared.claimName()));
            case BrokerOperation.ReadOffsets read -> shared.seeks().read(broker, task.groupId(), read);
            case BrokerOperation.SetOffsets set -> shared.seeks().set(broker, task.groupId(), set, task::begin);
            case BrokerOperation.FenceProducer(var producer) ->
                shared.producers().fence(broker, task.groupId(), producer);
        };
    }

    private CompletableFuture<BrokerOutcome> checkExistence(OperationTask task, BrokerOperation.CheckExistence check) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> check.findsUsers() && presence(group) instanceof BrokerOutcome.Present
                        ? findUsers(group)
                        : completedFuture(presence(group)));
    }

    private CompletableFuture<BrokerOutcome> readMembers(OperationTask task, BrokerOperation.ReadMembers read) {
        return inspector
                .describe(task.groupId())
                .thenApply(group -> MigrationSteps.convert(group, read))
                .thenCompose(result -> remove(task, result.pendingMembers()).thenApply(removed -> result.outcome()));
    }

    GroupInspector inspector() {
        return inspector;
    }

    /** A restarted broker has forgotten all provisional members. Their fences are first joins, which must not hold up other fences. */
    private CompletableFuture<BrokerOutcome> fence(OperationTask task, BrokerOperation.Fence fence) {
        String memberId = fence.replaced().memberId();
        return window.fence(
                        task.requester(),
                        () -> others.use(connection -> unlessForeignClaim(
                                task,
                                memberId,
                                group -> GroupInspector.isVacant(group)
                                        ? completedFuture(new BrokerOutcome.Vacant(OffsetsDigest.UNKNOWN))
                                        : fenceClassicGroup(calls(connection, task), fence, group))))
                .thenCompose(outcome -> outcome instanceof BrokerOutcome.Vacant
                        ? onJoinConnection(
                                task,
                                calls -> unlessForeignClaim(
                                        task, memberId, group -> fenceClassicGroup(calls, fence, group)))
                        : completedFuture(outcome));
    }

    /**
     * In a group of another type, a join would count the generations from 1 again, and the next fence could take the new member for the old
     * one. So the loss must be in the log first.
     */
    private static CompletableFuture<BrokerOutcome> fenceClassicGroup(
            ClaimCalls calls, BrokerOperation.Fence fence, DescribedGroup group) {
        return group.errorCode() == Errors.GROUP_ID_NOT_FOUND.code() && !GroupInspector.isVacant(group)
                ? completedFuture(new BrokerOutcome.Lost("upstream has a group of another type now", true))
                : calls.fence(fence, group);
    }

    private CompletableFuture<BrokerOutcome> migrate(OperationTask task, MemberSwap swap) {
        return new MigrationSteps(this, task, swap).run();
    }

    /** Lends a connection on which a join may block. */
    <T> CompletableFuture<T> onJoinConnection(OperationTask task, Function<ClaimCalls, CompletableFuture<T>> user) {
        return joins.use(connection -> user.apply(calls(connection, task)));
    }

    CompletableFuture<Optional<ClaimIdentity>> findGeneration(OperationTask task, ClaimIdentity guess) {
        return others.use(connection -> calls(connection, task).findGeneration(guess));
    }

    CompletableFuture<BrokerOutcome> leave(OperationTask task, BrokerOperation.Leave leave) {
        return others.use(connection -> calls(connection, task).leave(leave.identity()));
    }

    CompletableFuture<?> remove(OperationTask task, List<MemberKey> members) {
        return members.isEmpty()
                ? completedFuture(members)
                : others.use(connection -> calls(connection, task).remove(members));
    }

    private CompletableFuture<BrokerOutcome> describeAndJoin(OperationTask task, int sessionTimeoutMillis) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> GroupInspector.isVacant(group)
                        ? joinLater(task, sessionTimeoutMillis, group)
                        : join(task, sessionTimeoutMillis, () -> reportLockedWithOffsets(task)))
                .thenCompose(outcome -> outcome instanceof BrokerOutcome.Joined joined
                        ? withOffsets(task, joined)
                        : completedFuture(outcome));
    }

    private void reportLockedWithOffsets(OperationTask task) {
        var _ = inspector
                .offsets(task.groupId())
                .exceptionally(failure -> OffsetsDigest.UNKNOWN)
                .thenAccept(offsets -> task.report(new BrokerOutcome.Locked(offsets)));
    }

    /** The claim is held even if the offsets cannot be read. Members that were served before it then rejoin. */
    private CompletableFuture<BrokerOutcome> withOffsets(OperationTask task, BrokerOutcome.Joined joined) {
        return inspector
                .offsets(task.groupId())
                .exceptionallyCompose(failure -> inspector.offsets(task.groupId()))
                .handle((offsets, failure) -> failure == null ? joined.withOffsets(offsets) : joined);
    }

    private CompletableFuture<BrokerOutcome> joinLater(
            OperationTask task, int sessionTimeoutMillis, DescribedGroup vacant) {
        CompletableFuture<OffsetsDigest> offsets = GroupInspector.isDead(vacant)
                ? completedFuture(OffsetsDigest.EMPTY)
                : inspector.offsets(task.groupId());
        return offsets.thenCompose(digest -> {
            task.report(new BrokerOutcome.Vacant(digest));
            return window.join(
                    task.prioritized().thenApply(OperationTask::requester),
                    whenIdle -> joins.use(
                            connection -> joinUnlessOvertaken(connection, task, sessionTimeoutMillis, whenIdle)));
        });
    }

    /** The first description may be minutes old. A member of our name that came since is a later leader's or another cluster's, and must stay. */
    private CompletableFuture<BrokerOutcome> joinUnlessOvertaken(
            BrokerConnection connection, OperationTask task, int sessionTimeoutMillis, Runnable whenIdle) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> hasOurMember(group)
                        ? completedFuture(
                                new BrokerOutcome.Unavailable("another join of " + shared.claimName() + " came first"))
                        : joinVacant(connection, task, sessionTimeoutMillis, group, whenIdle));
    }

    /** A provisional identity costs requests and a log entry, so only a join that somebody waits for reports one. */
    private CompletableFuture<BrokerOutcome> joinVacant(
            BrokerConnection connection,
            OperationTask task,
            int sessionTimeoutMillis,
            DescribedGroup group,
            Runnable whenIdle) {
        CompletableFuture<BrokerOutcome> join = calls(connection, task).join(sessionTimeoutMillis, group);
        // A broker that has deleted the group counts its generations from 0 again.
        int pastGeneration = task.operation() instanceof BrokerOperation.Join asked && !GroupInspector.isDead(group)
                ? asked.pastGeneration()
                : 0;
        WaitingJoin waiting = new WaitingJoin(this, shared, task, connection, join, pastGeneration);
        if (!task.prioritized().isDone()) {
            whenIdle.run();
        }
        var _ = task.prioritized()
                .thenCompose(request -> waiting.reportIdentity(sessionTimeoutMillis, request::report))
                .whenComplete((done, failure) -> whenIdle.run());
        return join;
    }

    /** Reports when the broker lists our member, though it has not answered the join: from then on nobody else gets in. */
    CompletableFuture<BrokerOutcome> joinNow(OperationTask task, int sessionTimeoutMillis) {
        return join(task, sessionTimeoutMillis, () -> task.report(new BrokerOutcome.Locked()));
    }

    CompletableFuture<BrokerOutcome> join(OperationTask task, int sessionTimeoutMillis, Runnable whenListed) {
        return joins.use(connection -> unlessForeignClaim(task, "", group -> {
            // Instances that wait for such an application ask again and again, so the refused join is spared.
            Optional<BrokerOutcome.OwnedElsewhere> application = GroupOccupants.classicStreams(group);
            if (application.isPresent()) {
                return completedFuture(application.get());
            }
            // An earlier member of our name may have a provisional identity, which commits until this join replaces it.
            Optional<String> earlier = ourMemberIn(group);
            var _ = inspector
                    .await(
                            task.groupId(),
                            now -> hasOurMember(now) && !ourMemberIn(now).equals(earlier),
                            task::hasEnded)
                    .thenAccept(listed -> listed.ifPresent(any -> whenListed.run()));
            return calls(connection, task).join(sessionTimeoutMillis, group);
        }));
    }

    /** A broker lets anyone with our instance id replace our member, so another cluster of our name has to be seen before. */
    private CompletableFuture<BrokerOutcome> unlessForeignClaim(
            OperationTask task, String memberId, Function<DescribedGroup, CompletableFuture<BrokerOutcome>> next) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> ClaimMetadata.foreignMark(group, shared.claimName(), memberId, task.marks())
                        .map(mark -> completedFuture(ownedByAnotherCluster(mark, task.marks())))
                        .orElseGet(() -> next.apply(group)));
    }

    private BrokerOutcome ownedByAnotherCluster(String mark, ClaimMarks own) {
        if (ClaimLineage.supersedes(mark, own.current())) {
            // Its clients must not wait here, or they would take the group when it next stops.
            return new BrokerOutcome.OwnedElsewhere(
                    Occupants.CONSUMERS,
                    "a cluster that was restored from a backup has replaced this one (mark " + mark
                            + "): stop this one for good");
        }
        return new BrokerOutcome.OwnedElsewhere(
                Occupants.OTHER_CLUSTER,
                "another Muster cluster claims it under the same name, " + shared.claimName() + " (mark " + mark
                        + "): set cluster.takeOverClaims if that one is gone, or give this one another cluster.name");
    }

    private boolean hasOurMember(DescribedGroup group) {
        return ourMemberIn(group).isPresent();
    }

    Optional<String> ourMemberIn(DescribedGroup group) {
        return GroupInspector.staticMember(group, shared.claimName()).map(member -> member.memberId());
    }

    /** A broker describes a group that has only offsets as an empty classic group. */
    private static BrokerOutcome presence(DescribedGroup group) {
        Errors error = Errors.forCode(group.errorCode());
        if (error != Errors.NONE && error != Errors.GROUP_ID_NOT_FOUND) {
            return ClaimCalls.unavailable(group.groupId(), error);
        }
        return GroupInspector.isDead(group) ? new BrokerOutcome.Absent() : new BrokerOutcome.Present();
    }

    private CompletableFuture<BrokerOutcome> findUsers(DescribedGroup group) {
        return GroupInspector.isVacant(group)
                ? inspector.offsets(group.groupId()).thenApply(offsets -> new BrokerOutcome.Present(offsets, false))
                : completedFuture(new BrokerOutcome.Present(OffsetsDigest.UNKNOWN, hasOurMember(group)));
    }

    private ClaimCalls calls(BrokerConnection connection, OperationTask task) {
        return new ClaimCalls(shared, connection, inspector, task);
    }
}
