package io.muster.gateway.broker.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.ClaimOutcome.Occupants;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.migration.MemberSwap;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimLineage;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.ConnectionPool;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;

/**
 * Executes the claim operations of one broker, on connections and in queues that no other broker shares. A first join blocks its
 * connection for the broker's initial rebalance delay, so first joins have connections of their own. Confined to the network's thread.
 */
final class BrokerClaims {

    private static final int OTHER_CONNECTIONS = 32;

    /** Up to this many deferred joins at once are never a burst of new groups. */
    private static final int BURST_JOINS = 16;

    private final Node broker;
    private final Shared shared;
    private final ConnectionPool joins;
    private final ConnectionPool others;
    private final GroupInspector inspector;
    private final BurstPause pause;
    private int promptJoins;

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
    BrokerClaims(Node broker, Shared shared) {
        this.broker = broker;
        this.shared = shared;
        this.joins = new ConnectionPool(shared.network(), broker, shared.joinConnections());
        this.others = new ConnectionPool(shared.network(), broker, OTHER_CONNECTIONS);
        this.inspector = new GroupInspector(shared.network(), broker);
        this.pause = new BurstPause(shared.network()::schedule);
    }

    /** Gives the end of the operation, or fails if the broker did not answer. */
    CompletableFuture<ClaimOutcome> execute(ClaimTask task) {
        return task.operation().accept(new ClaimOperation.Handler<CompletableFuture<ClaimOutcome>>() {
            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.Join join) {
                return join.deferrable()
                        ? describeAndJoin(task, join.sessionTimeoutMillis())
                        : joinNow(task, join.sessionTimeoutMillis());
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.Prioritize prioritize) {
                throw new IllegalArgumentException("Prioritize is never sent to a broker");
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.Fence fence) {
                return fence(task, fence);
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.Heartbeat heartbeat) {
                return others.use(connection -> calls(connection, task).heartbeat(heartbeat.identity()));
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.Leave leave) {
                return leave.successors().count() == 0
                        ? leave(task, leave)
                        : migrate(task, new MemberSwap(leave, shared.claimName()));
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.CheckExistence check) {
                return inspector
                        .describe(task.groupId())
                        .thenCompose(group -> check.findsUsers() && presence(group) instanceof ClaimOutcome.Present
                                ? findUsers(group)
                                : completedFuture(presence(group)));
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.AskGateways ask) {
                throw new IllegalArgumentException("a gateway answers this without a broker");
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.ReadMembers read) {
                return inspector
                        .describe(task.groupId())
                        .thenApply(group -> MigrationSteps.convert(group, read))
                        .thenCompose(
                                result -> remove(task, result.pendingMembers()).thenApply(removed -> result.outcome()));
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.TakeOver takeOver) {
                return migrate(task, new MemberSwap(takeOver, shared.claimName()));
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.ReadOffsets read) {
                return shared.seeks().read(broker, task.groupId(), read);
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.SetOffsets set) {
                return shared.seeks().set(broker, task, set);
            }

            @Override
            public CompletableFuture<ClaimOutcome> on(ClaimOperation.FenceProducer fence) {
                return shared.producers().fence(broker, task.groupId(), fence.producer());
            }
        });
    }

    GroupInspector inspector() {
        return inspector;
    }

    /** A restarted broker has forgotten all provisional members. Their fences are first joins, which must not hold up other fences. */
    private CompletableFuture<ClaimOutcome> fence(ClaimTask task, ClaimOperation.Fence fence) {
        String memberId = fence.replaced().memberId();
        return others.use(connection -> unlessForeignClaim(
                        task,
                        memberId,
                        group -> GroupInspector.isVacant(group)
                                ? completedFuture(new ClaimOutcome.Vacant(OffsetsDigest.UNKNOWN))
                                : fenceClassicGroup(calls(connection, task), fence, group)))
                .thenCompose(outcome -> outcome instanceof ClaimOutcome.Vacant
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
    private static CompletableFuture<ClaimOutcome> fenceClassicGroup(
            ClaimCalls calls, ClaimOperation.Fence fence, DescribedGroup group) {
        return group.errorCode() == Errors.GROUP_ID_NOT_FOUND.code() && !GroupInspector.isVacant(group)
                ? completedFuture(new ClaimOutcome.Lost("upstream has a group of another type now", true))
                : calls.fence(fence, group);
    }

    private CompletableFuture<ClaimOutcome> migrate(ClaimTask task, MemberSwap swap) {
        return new MigrationSteps(this, task, swap).run();
    }

    /** Lends a connection on which a join may block. */
    <T> CompletableFuture<T> onJoinConnection(ClaimTask task, Function<ClaimCalls, CompletableFuture<T>> user) {
        return joins.use(connection -> user.apply(calls(connection, task)));
    }

    CompletableFuture<Optional<ClaimIdentity>> findGeneration(ClaimTask task, ClaimIdentity guess) {
        return others.use(connection -> calls(connection, task).findGeneration(guess));
    }

    CompletableFuture<ClaimOutcome> leave(ClaimTask task, ClaimOperation.Leave leave) {
        return others.use(connection -> calls(connection, task).leave(leave.identity()));
    }

    CompletableFuture<?> remove(ClaimTask task, List<MemberKey> members) {
        return members.isEmpty()
                ? completedFuture(members)
                : others.use(connection -> calls(connection, task).remove(members));
    }

    private CompletableFuture<ClaimOutcome> describeAndJoin(ClaimTask task, int sessionTimeoutMillis) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> GroupInspector.isVacant(group)
                        ? joinLater(task, sessionTimeoutMillis, group)
                        : joinNow(task, sessionTimeoutMillis))
                .thenCompose(outcome -> outcome instanceof ClaimOutcome.Joined joined
                        ? withOffsets(task, joined)
                        : completedFuture(outcome));
    }

    /** The claim is held even if the offsets cannot be read. Members that were served before it then rejoin. */
    private CompletableFuture<ClaimOutcome> withOffsets(ClaimTask task, ClaimOutcome.Joined joined) {
        return inspector
                .offsets(task.groupId())
                .exceptionallyCompose(failure -> inspector.offsets(task.groupId()))
                .handle((offsets, failure) -> failure == null ? joined.withOffsets(offsets) : joined);
    }

    private CompletableFuture<ClaimOutcome> joinLater(ClaimTask task, int sessionTimeoutMillis, DescribedGroup vacant) {
        CompletableFuture<OffsetsDigest> offsets = GroupInspector.isDead(vacant)
                ? completedFuture(OffsetsDigest.EMPTY)
                : inspector.offsets(task.groupId());
        return offsets.thenCompose(digest -> {
            task.report(new ClaimOutcome.Vacant(digest));
            return yieldingInABurst(
                    task,
                    () -> joins.useLater(
                            task.prioritized(),
                            connection -> joinUnlessOvertaken(connection, task, sessionTimeoutMillis)));
        });
    }

    /** Claims compete with the members' own joins for the processors of nodes and brokers, so most of a burst's claims pause first. */
    private CompletableFuture<ClaimOutcome> yieldingInABurst(
            ClaimTask task, Supplier<CompletableFuture<ClaimOutcome>> join) {
        if (!pause.isOn() && promptJoins < Math.max(BURST_JOINS, shared.joinConnections() / 4)) {
            promptJoins++;
            return join.get().whenComplete((outcome, failure) -> promptJoins--);
        }
        CompletableFuture<Boolean> pauseOver = task.prioritized().thenApply(report -> true);
        pause.add(() -> pauseOver.complete(true));
        return pauseOver.thenCompose(over -> join.get());
    }

    /** The first description may be minutes old. A member of our name that came since is a later leader's or another cluster's, and must stay. */
    private CompletableFuture<ClaimOutcome> joinUnlessOvertaken(
            BrokerConnection connection, ClaimTask task, int sessionTimeoutMillis) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> hasOurMember(group)
                        ? completedFuture(
                                new ClaimOutcome.Unavailable("another join of " + shared.claimName() + " came first"))
                        : joinVacant(connection, task, sessionTimeoutMillis, group));
    }

    /** A provisional identity costs requests and a log entry, so only a join that somebody waits for reports one. */
    private CompletableFuture<ClaimOutcome> joinVacant(
            BrokerConnection connection, ClaimTask task, int sessionTimeoutMillis, DescribedGroup group) {
        CompletableFuture<ClaimOutcome> join = calls(connection, task).join(sessionTimeoutMillis, group);
        // A broker that has deleted the group counts its generations from 0 again.
        int pastGeneration = task.operation() instanceof ClaimOperation.Join asked && !GroupInspector.isDead(group)
                ? asked.pastGeneration()
                : 0;
        WaitingJoin waiting = new WaitingJoin(this, shared, task, connection, join, pastGeneration);
        var unused = task.prioritized().thenAccept(report -> waiting.reportIdentity(sessionTimeoutMillis, report));
        return join;
    }

    /** Reports when the broker lists our member, though it has not answered the join: from then on nobody else gets in. */
    CompletableFuture<ClaimOutcome> joinNow(ClaimTask task, int sessionTimeoutMillis) {
        return join(task, sessionTimeoutMillis, () -> task.report(new ClaimOutcome.Locked()));
    }

    CompletableFuture<ClaimOutcome> join(ClaimTask task, int sessionTimeoutMillis, Runnable whenListed) {
        return joins.use(connection -> unlessForeignClaim(task, "", group -> {
            // Instances that wait for such an application ask again and again, so the refused join is spared.
            Optional<ClaimOutcome.OwnedElsewhere> application = GroupOccupants.classicStreams(group);
            if (application.isPresent()) {
                return completedFuture(application.get());
            }
            // An earlier member of our name may have a provisional identity, which commits until this join replaces it.
            Optional<String> earlier = ourMemberIn(group);
            var unused = inspector
                    .await(
                            task.groupId(),
                            now -> hasOurMember(now) && !ourMemberIn(now).equals(earlier),
                            task::hasEnded)
                    .thenAccept(listed -> listed.ifPresent(any -> whenListed.run()));
            return calls(connection, task).join(sessionTimeoutMillis, group);
        }));
    }

    /** A broker lets anyone with our instance id replace our member, so another cluster of our name has to be seen before. */
    private CompletableFuture<ClaimOutcome> unlessForeignClaim(
            ClaimTask task, String memberId, Function<DescribedGroup, CompletableFuture<ClaimOutcome>> next) {
        return inspector
                .describe(task.groupId())
                .thenCompose(group -> ClaimMetadata.foreignMark(group, shared.claimName(), memberId, task.marks())
                        .map(mark -> completedFuture(ownedByAnotherCluster(mark, task.marks())))
                        .orElseGet(() -> next.apply(group)));
    }

    private ClaimOutcome ownedByAnotherCluster(String mark, ClaimMarks own) {
        if (ClaimLineage.supersedes(mark, own.current())) {
            // Its clients must not wait here, or they would take the group when it next stops.
            return new ClaimOutcome.OwnedElsewhere(
                    Occupants.CONSUMERS,
                    "a cluster that was restored from a backup has replaced this one (mark " + mark
                            + "): stop this one for good");
        }
        return new ClaimOutcome.OwnedElsewhere(
                Occupants.OTHER_CLUSTER,
                "another Muster cluster claims it under the same name, " + shared.claimName() + " (mark " + mark
                        + "): set cluster.takeOverClaims if that one is gone, or give this one another cluster.name");
    }

    private boolean hasOurMember(DescribedGroup group) {
        return ourMemberIn(group).isPresent();
    }

    Optional<String> ourMemberIn(DescribedGroup group) {
        return GroupInspector.memberIdOf(group, shared.claimName());
    }

    /** A broker describes a group that has only offsets as an empty classic group. */
    private static ClaimOutcome presence(DescribedGroup group) {
        Errors error = Errors.forCode(group.errorCode());
        if (error != Errors.NONE && error != Errors.GROUP_ID_NOT_FOUND) {
            return ClaimCalls.unavailable(group.groupId(), error);
        }
        return GroupInspector.isDead(group) ? new ClaimOutcome.Absent() : new ClaimOutcome.Present();
    }

    private CompletableFuture<ClaimOutcome> findUsers(DescribedGroup group) {
        return GroupInspector.isVacant(group)
                ? inspector.offsets(group.groupId()).thenApply(offsets -> new ClaimOutcome.Present(offsets, false))
                : completedFuture(new ClaimOutcome.Present(OffsetsDigest.UNKNOWN, hasOurMember(group)));
    }

    private ClaimCalls calls(BrokerConnection connection, ClaimTask task) {
        return new ClaimCalls(shared, connection, inspector, task);
    }
}
