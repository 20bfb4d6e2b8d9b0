package io.muster.core.claim;

import io.muster.core.collection.Partitions;
import io.muster.core.group.PoolOffsets;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.Response;
import io.muster.core.migration.Adoption;
import io.muster.core.migration.Downgrade;
import io.muster.core.migration.Upgrade;
import io.muster.core.state.ClaimFailures;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.MemberConnections;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides by the {@link ClaimPhase} what a group admits, and which operation its claim needs next. The log keeps whether a group is
 * claimed and as whom. The leader's memory keeps the one operation under way, what is wanted next, and the commits in flight.
 */
public final class ClaimLogic implements ClaimRules {
    @Override
    public boolean allowsJoin(GroupDraft draft, int index, Arrival arrival) {
        if (Downgrade.isUnderWay(draft)) {
            // A classic member waits, so that it reaches the brokers before a join of the new protocol claims the group
            // again.
            boolean waits = arrival.mayWait() && arrival.command() instanceof ClassicCommand;
            waitOrRefuse(draft, index, waits, "The group is on its way back to the brokers.");
            return false;
        }
        ClaimPhase phase = ClaimPhase.of(draft);
        if (phase.allowsJoins()) {
            return true;
        }
        ClaimProgress progress = ClaimDraft.of(draft);
        // The occupants of a group that is being upgraded are on their way out. A classic member waits in any case,
        // because its gateway would pass a refused join to the brokers, where it would keep the claim out.
        boolean occupied = progress.operation().isEmpty()
                && arrival.arrivedAtMillis() <= progress.failures().occupiedAtMillis()
                && !Upgrade.isUnderWay(draft)
                && !(arrival.command() instanceof ClassicCommand);
        if (occupied && arrival.command() instanceof ConsumerHeartbeat join && Upgrade.isPossible(draft)) {
            ClaimDraft.start(draft, Upgrade.begin(join));
        } else if (occupied) {
            // Another cluster's claim ends with its session if that cluster is gone, so its clients must outlive it.
            boolean retriable = progress.failures().occupants().equals(Optional.of(Occupants.OTHER_CLUSTER));
            draft.refuse(
                    index,
                    retriable ? GroupError.COORDINATOR_LOAD_IN_PROGRESS : GroupError.GROUP_ID_NOT_FOUND,
                    progress.failures().cause().withMessage(ClaimMessages.occupied(draft, arrival.command())));
            return false;
        } else if (phase != ClaimPhase.LEAVING) {
            ClaimDraft.want(draft, Wanted.JOIN);
        }
        waitOrRefuse(draft, index, arrival.mayWait(), ClaimMessages.notClaimedYet(draft));
        return false;
    }

    private static void waitOrRefuse(GroupDraft draft, int index, boolean waits, String message) {
        if (waits) {
            draft.await(index);
        } else {
            draft.refuse(index, GroupError.COORDINATOR_NOT_AVAILABLE, message);
        }
    }

    @Override
    public boolean isOccupiedByClassicStreams(GroupDraft draft) {
        return ClassicOccupancy.isKnown(draft);
    }

    @Override
    public boolean keepsWaitingForClassicStreams(GroupDraft draft, ClientInfo client) {
        return ClassicOccupancy.keepsWaiting(draft, client);
    }

    @Override
    public boolean holdsBackClassicRequest(GroupDraft draft, int index, Arrival arrival) {
        if (!arrival.mayWait()) {
            Upgrade.giveUpUnlessStored(draft, "reading it took too long");
        }
        boolean waits = draft.group().typed().migration().isAt(Migration.Stage.INTERCEPTING);
        if (waits) {
            draft.await(index);
        }
        return waits;
    }

    @Override
    public boolean mayHandOver(GroupDraft draft, TopicPartition partition, String newOwner) {
        if (handOversKnown(draft) && !Admissions.hasCommitOfAnother(draft, partition, newOwner)) {
            return true;
        }
        if (hasIdentity(draft)) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        return false;
    }

    @Override
    public boolean handOversKnown(GroupDraft draft) {
        return ClaimPhase.of(draft).allowsHandOvers();
    }

    @Override
    public boolean mayKeep(GroupDraft draft) {
        return ClaimPhase.of(draft) != ClaimPhase.EXPOSED;
    }

    @Override
    public boolean allowsOffsetDelete(GroupDraft draft, int index, Arrival arrival, CommitCommand.AdmitDelete delete) {
        if (!hasIdentity(draft) && ClaimDraft.of(draft).operation().isEmpty()) {
            ClaimDraft.change(draft, progress -> progress.withDeletion(Optional.of(delete.admissionId())));
            ClaimDraft.armRetry(draft, ClaimReports.DELETION_WINDOW_MILLIS);
            EarlyRelease.onChangeThroughGateway(draft);
            return true;
        }
        leaveFor(draft, index, arrival);
        return false;
    }

    @Override
    public void delete(GroupDraft draft, int index, Arrival arrival) {
        giveUp(draft, index, arrival, () -> {
            PoolOffsets.onDeleted(draft, topic -> true);
            Adoption.delete(draft, "on request");
        });
    }

    @Override
    public void release(GroupDraft draft, int index, Arrival arrival) {
        giveUp(draft, index, arrival, () -> draft.delete("given back to the brokers"));
    }

    @Override
    public boolean onReport(GroupDraft draft, InternalCommand.BrokersAnswered report, long arrivedAtMillis) {
        return ClaimReports.accept(draft, report, arrivedAtMillis);
    }

    @Override
    public void onLoaded(GroupDraft draft, InternalCommand.Loaded loaded) {
        Upgrade.giveUpUnlessStored(draft, "the shard's leader has changed");
        DeferredClaim.onLoaded(draft);
        if (draft.group().claim() instanceof Claim.Held held) {
            if (loaded.claimDelayMillis() == 0) {
                renew(draft, held);
            } else {
                ClaimDraft.armFirstHeartbeat(draft, held, loaded.claimDelayMillis());
            }
        } else if (draft.group().claim() instanceof Claim.Lost lost && lost.kind() == Claim.Lost.Kind.UNCONFIRMED) {
            // An earlier join may have created our member, so replacing it does not show that others were kept out.
            ClaimDraft.setFailures(draft, ClaimFailures.NONE.withCount(1, "the last leader's join was cut short"));
        }
    }

    @Override
    public void conclude(GroupDraft draft, List<Arrival> arrivals) {
        if (hasIdentity(draft) && Admissions.hasAdmissionOfRemovedMember(draft)) {
            // Its gateway may reuse the admission; the fence recalls it (ADR 4).
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        DeferredClaim.endIfOver(draft);
        DeferredClaim.store(draft);
        if (Downgrade.isUnderWay(draft)) {
            DeferredClaim.prioritize(draft);
        }
        if (LeftoverClaim.mayBeInTheWay(draft, arrivals) && isIdle(draft)) {
            giveUpIdle(draft);
        }
        ClaimProgress progress = ClaimDraft.of(draft);
        if (progress.operation().isEmpty() && Downgrade.isUnderWay(draft) && !hasMembers(draft)) {
            finishHandingBack(draft);
        }
        if (progress.operation().isEmpty() && !progress.retryArmed()) {
            startWanted(draft, arrivals);
        }
        if (ClaimDraft.of(draft).isQuiet() && draft.group().claim() instanceof Claim.None) {
            Adoption.firstReading(draft, arrivals)
                    .or(() -> LeftoverClaim.check(draft, arrivals))
                    .ifPresent(reading -> ClaimDraft.start(draft, reading));
        }
        ListedPartitions.follow(draft);
        OffsetRetention.follow(draft);
        ClaimDraft.keepReleaseTimer(draft, isIdle(draft));
    }

    @Override
    public String describe(Group group, LeaderMemory memory) {
        return ClaimMessages.describe(group, memory);
    }

    /**
     * A new leader does not know which commits are in flight, so it fences. The fence also shows whether the claim is
     * still held. Afterwards, and for an empty group, a heartbeat is enough, unless the claim's topics are out of date.
     */
    private static void renew(GroupDraft draft, Claim.Held held) {
        if (hasMembers(draft) && !draft.memory().commits().known()) {
            ClaimDraft.want(draft, Wanted.FENCE);
        } else if (ListedPartitions.areOutdated(draft)) {
            ListedPartitions.update(draft, held);
        } else {
            ClaimDraft.start(draft, new BrokerOperation.Heartbeat(held.identity()));
        }
    }

    /**
     * The last classic member has asked to rejoin. The claim leaves, and then the group goes. A lost claim is taken again first: a failed
     * try may have left our member upstream, where it would end every classic client that joins.
     */
    private static void finishHandingBack(GroupDraft draft) {
        if (draft.group().claim() instanceof Claim.Lost) {
            ClaimDraft.wantOnly(draft, Wanted.JOIN);
        } else if (!hasIdentity(draft)) {
            long tookMillis = draft.clock().wallMillis()
                    - draft.group().typed().migration().sinceMillis();
            draft.delete("given back to the brokers in " + Durations.text(tookMillis));
        } else if (ClaimDraft.of(draft).wanted() == Wanted.NOTHING) {
            ClaimDraft.want(draft, Wanted.LEAVE);
        }
    }

    private static void startWanted(GroupDraft draft, List<Arrival> arrivals) {
        if (Upgrade.isUnderWay(draft)) {
            Upgrade.nextOperation(draft).ifPresent(next -> ClaimDraft.start(draft, next));
            return;
        }
        Wanted wanted = ClaimDraft.of(draft).wanted();
        if (!(draft.group().claim() instanceof Claim.Held held)) {
            if (wanted == Wanted.JOIN || hasMembers(draft)) {
                // A classic instance may still restart, so its successors are served only once the claim keeps it out.
                boolean deferrable = draft.group().claim() instanceof Claim.None && !ClassicOccupancy.hasWaiters(draft);
                ListedPartitions.join(draft, arrivals, deferrable).ifPresent(join -> ClaimDraft.start(draft, join));
            } else {
                ClaimDraft.wantOnly(draft, Wanted.NOTHING);
            }
            return;
        }
        OptionalLong newest = Admissions.newestAt(draft);
        if (wanted == Wanted.LEAVE && newest.isEmpty()) {
            // While members are left, the claim is only suspended for a deletion of offsets.
            ClassicMembers successors = hasMembers(draft)
                    ? ClassicMembers.NONE
                    : draft.group().typed().migration().returning();
            ClaimDraft.start(draft, new BrokerOperation.Leave(held.identity(), successors));
        } else if (wanted == Wanted.FENCE
                || (wanted == Wanted.LEAVE && AdmissionTimeouts.isGraceOver(draft, newest.getAsLong()))) {
            ClaimDraft.start(draft, ListedPartitions.fence(draft, held));
        }
    }

    @Override
    public void admitCommit(GroupDraft draft, int index, Arrival arrival, CommitCommand.Admit admit) {
        ClaimPhase phase = ClaimPhase.of(draft);
        if (!draft.group().exists() && !admit.memberId().isEmpty()) {
            // The member may be a classic one on the brokers. They refuse it if they do not know it, whoever holds the
            // group.
            draft.reply(index, new Response.CommitRefused(GroupError.UNKNOWN_MEMBER_ID, phase.hasIdentity()));
        } else if (phase == ClaimPhase.UNCLAIMED) {
            admitUnclaimed(draft, index, arrival, admit);
        } else if (MemberConnections.isSuperseded(draft, admit, arrival.arrivedAtMillis())) {
            draft.reply(index, new Response.CommitRefused(GroupError.CONNECTION_SUPERSEDED, true));
        } else if (phase == ClaimPhase.EXPOSED && !admit.memberId().isEmpty()) {
            // Its member will be removed, and a client gives up no partition while its commit waits.
            draft.reply(index, new Response.CommitRefused(errorWhileExposed(draft, admit.memberId()), true));
        } else if (phase == ClaimPhase.INHERITED && RoutineCommits.isRoutine(draft.group(), draft.memory(), admit)) {
            admitHeld(draft, index, arrival, admit);
        } else if (phase.hasIdentity() && needsFenceFirst(draft, admit)) {
            ClaimDraft.want(draft, Wanted.FENCE);
            waitForClaim(draft, index, arrival);
        } else if (phase == ClaimPhase.HELD) {
            admitHeld(draft, index, arrival, admit);
        } else {
            waitForClaim(draft, index, arrival);
        }
    }

    /**
     * A classic member must keep its id. Under a new one, it would wait until the session of the old one has ended. After
     * REBALANCE_IN_PROGRESS, Spring would commit the same offsets again.
     */
    private static GroupError errorWhileExposed(GroupDraft draft, String memberId) {
        return draft.group()
                        .typed()
                        .find(memberId)
                        .filter(GroupMember::isClassic)
                        .isPresent()
                ? GroupError.ILLEGAL_GENERATION
                : GroupError.UNKNOWN_MEMBER_ID;
    }

    /** A commit waits while its member has one of the same partition in flight on another connection. */
    private static void admitHeld(GroupDraft draft, int index, Arrival arrival, CommitCommand.Admit asked) {
        CommitCommand.Admit admit = Admissions.granted(draft.group(), draft.memory(), asked);
        OptionalLong contested = Admissions.contestedAt(draft, admit);
        if (contested.isEmpty()) {
            if (admit.isExclusive() || Admissions.hasCommitOnReplacedConnection(draft, admit)) {
                MemberConnections.setUnrecordedCommits(draft, true);
            }
            MemberConnections.record(draft, admit);
            if (!admit.standing()) {
                AdmissionTimeouts.arm(draft);
            }
            Admissions.add(draft, admit);
            draft.reply(index, Admissions.response(draft.group(), draft.memory(), admit));
            return;
        }
        if (AdmissionTimeouts.isGraceOver(draft, contested.getAsLong())) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        waitForClaim(draft, index, arrival);
    }

    /** The brokers decide on such a commit, unless it must first restart their offset retention. */
    private static void admitUnclaimed(GroupDraft draft, int index, Arrival arrival, CommitCommand.Admit admit) {
        if (arrival.mayWait() && OffsetRetention.restartFor(draft, admit)) {
            draft.await(index);
        } else {
            EarlyRelease.onChangeThroughGateway(draft);
            draft.reply(index, new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
        }
    }

    private static void waitForClaim(GroupDraft draft, int index, Arrival arrival) {
        DeferredClaim.prioritize(draft);
        if (arrival.mayWait()) {
            draft.await(index);
        } else {
            draft.reply(index, new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true));
        }
    }

    @Override
    public void onSettled(GroupDraft draft, int index, CommitCommand.Settled settled) {
        ClaimProgress progress = ClaimDraft.of(draft);
        if (Optional.of(settled.admissionId()).equals(progress.deletion())) {
            ClaimDraft.change(draft, before -> before.withDeletion(Optional.empty()));
            ClaimDraft.disarmRetry(draft);
        }
        boolean counted = Admissions.remove(draft, settled.admissionId());
        if (counted && settled.claimRefused() && hasIdentity(draft)) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        draft.reply(index, new Response.Done());
    }

    @Override
    public Optional<ClaimIdentity> awaitExclusive(GroupDraft draft, Partitions<String> partitions) {
        return OwnCommits.awaitExclusive(draft, partitions);
    }

    @Override
    public void admitOwnCommit(GroupDraft draft, Partitions<String> partitions, boolean locks) {
        OwnCommits.admit(draft, OwnCommits.admissionId(locks), partitions);
    }

    @Override
    public void settleOwnCommit(GroupDraft draft, boolean locks) {
        Admissions.remove(draft, OwnCommits.admissionId(locks));
    }

    @Override
    public void admitFetch(GroupDraft draft, int index) {
        if (draft.group().exists()) {
            draft.reply(index, new Response.Done());
        } else {
            draft.reply(index, new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
        }
    }

    private static void giveUp(GroupDraft draft, int index, Arrival arrival, Runnable deletion) {
        if (hasMembers(draft)) {
            draft.refuse(index, GroupError.NON_EMPTY_GROUP, "The group is not empty.");
        } else if (hasIdentity(draft) || ClaimDraft.of(draft).operation().isPresent()) {
            leaveFor(draft, index, arrival);
        } else {
            deletion.run();
            draft.reply(index, new Response.Done());
        }
    }

    /** Stops admitting, and leaves once the commits in flight are settled. */
    private static void leaveFor(GroupDraft draft, int index, Arrival arrival) {
        DeferredClaim.prioritize(draft);
        if (arrival.mayWait()) {
            if (hasIdentity(draft) && !ClaimDraft.of(draft).isRunning(BrokerOperation.Leave.class)) {
                ClaimDraft.want(draft, Wanted.LEAVE);
            }
            draft.await(index);
            return;
        }
        // A commit that nobody will ever settle must not keep the claim for ever.
        Wanted instead = hasIdentity(draft) && !Admissions.isEmpty(draft) ? Wanted.FENCE : Wanted.NOTHING;
        ClaimDraft.wantOnly(draft, instead);
        if (arrival.command() instanceof CommitCommand) {
            draft.reply(index, new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true));
        } else {
            draft.refuse(index, GroupError.COORDINATOR_NOT_AVAILABLE, ClaimMessages.notClaimedYet(draft));
        }
    }

    @Override
    public void onTimer(GroupDraft draft, TimerKey.Kind kind) {
        switch (kind) {
            case CLAIM_HEARTBEAT -> beat(draft);
            case CLAIM_RETRY ->
                ClaimDraft.change(
                        draft,
                        progress -> progress.withDeletion(Optional.empty()).withRetryArmed(false));
            case CLAIM_SETTLE -> AdmissionTimeouts.onTimer(draft);
            case CLAIM_WAITERS -> ClassicOccupancy.onTimer(draft);
            case CLAIM_RELEASE -> {
                ClaimDraft.change(draft, progress -> progress.withReleaseArmed(false));
                if (isIdle(draft)) {
                    giveUpIdle(draft);
                }
            }
            case CLAIM_EARLY_FENCE -> {
                // The timer only causes the waiting commands to be decided again.
            }
            case SESSION,
                    REBALANCE,
                    DISCONNECTS,
                    JOIN,
                    SYNC,
                    PARTIAL_SYNC,
                    THAW,
                    CONSTRAINT_END,
                    SEEK,
                    OFFSET_CHECK_RETRY,
                    OFFSET_CHECK_TIMEOUT,
                    INITIAL_DELAY,
                    INTERNAL_TOPICS,
                    PENDING_MOVES,
                    TOPOLOGY_ROLLBACK,
                    WAIT_DEADLINE -> throw new IllegalStateException("not a timer of a claim: " + kind);
        }
    }

    /** The claim leaves an empty group first, so that upstream's retention runs; when that is over, the group goes too. */
    private static void giveUpIdle(GroupDraft draft) {
        if (!hasIdentity(draft)) {
            boolean findsUsers = EarlyRelease.state(draft).awaitsRestart();
            ClaimDraft.start(
                    draft, new BrokerOperation.CheckExistence(draft.clock().nowMillis(), findsUsers));
        } else if (Admissions.oldestAt(draft).isEmpty()) {
            ClaimDraft.want(draft, Wanted.LEAVE);
        }
    }

    /** Whether an empty group waits for its end. */
    private static boolean isIdle(GroupDraft draft) {
        ClaimProgress progress = ClaimDraft.of(draft);
        if (hasMembers(draft)
                || draft.group().isSeeking()
                || draft.group().typed().migration().isUnderWay()) {
            return false;
        }
        return switch (ClaimPhase.of(draft)) {
            case INHERITED, HELD, FENCING -> true;
            case UNCLAIMED ->
                draft.group().exists()
                        && progress.isQuiet()
                        && progress.deletion().isEmpty();
            case JOINING, DEFERRED, LOCKED, LEAVING, SUSPENDED, LOST, EXPOSED -> false;
        };
    }

    private static void beat(GroupDraft draft) {
        if (!(draft.group().claim() instanceof Claim.Held held)) {
            return;
        }
        // A pending operation also renews the session, and a heartbeat must not displace it.
        if (ClaimDraft.of(draft).isQuiet()) {
            renew(draft, held);
        } else {
            ClaimDraft.armHeartbeat(draft, held);
        }
    }

    /**
     * Whether a late commit could overwrite this one. An unknown ledger may hide any, even of an empty group's former members. And an
     * offset reset may be decided together with the removal of the last member, before {@link #conclude} asks for the fence.
     */
    private static boolean needsFenceFirst(GroupDraft draft, CommitCommand.Admit admit) {
        return !draft.memory().commits().known()
                || (admit.memberId().isEmpty() && Admissions.hasAdmissionOfRemovedMember(draft));
    }

    private static boolean hasIdentity(GroupDraft draft) {
        return ClaimPhase.of(draft).hasIdentity();
    }

    private static boolean hasMembers(GroupDraft draft) {
        return !draft.group().typed().isEmpty();
    }
}
