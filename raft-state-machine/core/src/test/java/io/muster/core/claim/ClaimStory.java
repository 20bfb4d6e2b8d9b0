package io.muster.core.claim;

import io.muster.core.SampleCommits;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.Effect;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownConnections;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.NoGroup;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.member.ShardTime;
import io.muster.core.value.topic.TopicCatalogue;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One group as one leader decides on it, step by step; what a step decided can be looked at after it. */
final class ClaimStory {
    static final TopicPartition P0 = new TopicPartition("t", 0);
    static final int SESSION_MILLIS = 1_800_000;

    private final ClaimLogic claims = new ClaimLogic();
    private Group group = Group.absent("g");
    private ShardTime time = ShardTime.NONE;
    private LeaderMemory memory = LeaderMemory.UNKNOWN;
    private CoordinatorConfig config = CoordinatorConfig.defaults("blue");
    private Decision last = step(draft -> {});
    private long nowMillis = 1_000;
    private boolean openedUp;

    Group group() {
        return group;
    }

    LeaderMemory memory() {
        return memory;
    }

    Claim claim() {
        return group.claim();
    }

    Decision last() {
        return last;
    }

    List<BrokerOperation> asked() {
        return last.effects().stream()
                .map(effect -> ((Effect.AskBrokers) effect).operation())
                .toList();
    }

    /** As if the configuration file set {@code emptyGroupRelease}. */
    ClaimStory releasingAfter(long millis) {
        config = ChangedConfigs.withRetention(
                config, new CoordinatorConfig.Retention(SESSION_MILLIS, millis, millis, 600_000, 600_000));
        return this;
    }

    void members(String... memberIds) {
        group = group.withTyped(Seats.of(memberIds));
    }

    void resume(Group other, LeaderMemory otherMemory) {
        group = other;
        memory = otherMemory;
    }

    /** From now on decisions are made at this logical time. */
    void time(ShardTime next) {
        time = next;
    }

    /** A new leader: what the log keeps stays, the rest is forgotten. */
    void newLeader() {
        forget();
        accept(new InternalCommand.Loaded("g", 0));
    }

    /** What the log keeps stays, the rest is forgotten; the group is not seen to yet. */
    void forget() {
        memory = LeaderMemory.UNKNOWN.withConnections(KnownConnections.completeSince(nowMillis));
    }

    Decision step(Consumer<GroupDraft> decide) {
        nowMillis++;
        DecisionContext context = new DecisionContext(
                nowMillis,
                nowMillis,
                LeaderMemory.NEVER,
                TopicCatalogue.EMPTY,
                config,
                memory,
                FeatureLevel.SUPPORTED,
                time);
        GroupDraft draft = new GroupDraft(group, context, ClaimStory::evolve);
        decide.accept(draft);
        claims.conclude(draft, List.of());
        last = draft.decision(List.of());
        group = last.after();
        memory = last.memory();
        return last;
    }

    Decision accept(Command command) {
        return step(draft -> dispatch(draft, arrival(command, true)));
    }

    /** Decides on the command in the decision that emits this record. */
    Decision acceptAfter(GroupRecord record, Command command) {
        return step(draft -> {
            draft.emit(record);
            dispatch(draft, arrival(command, true));
        });
    }

    Decision acceptAtDeadline(Command command) {
        return step(draft -> dispatch(draft, arrival(command, false)));
    }

    Decision report(BrokerOperation operation, BrokerOutcome outcome) {
        return accept(new InternalCommand.BrokersAnswered("g", operation, outcome));
    }

    /** Reports on the operation that is under way. */
    Decision report(BrokerOutcome outcome) {
        return report(memory.claim().operation().orElseThrow(), outcome);
    }

    Decision fires(TimerKey.Kind kind) {
        return accept(new InternalCommand.TimerFired("g", new TimerKey(kind, ""), 0));
    }

    /** These timers fire in one decision, in this order. */
    Decision firesTogether(TimerKey.Kind... kinds) {
        return step(draft -> {
            for (TimerKey.Kind kind : kinds) {
                Command fired = new InternalCommand.TimerFired("g", new TimerKey(kind, ""), 0);
                dispatch(draft, arrival(fired, true));
            }
        });
    }

    /** Whether the last command found that others may have had the group, so that no member may keep anything. */
    boolean openedUp() {
        return openedUp;
    }

    void pass(long millis) {
        nowMillis += millis;
    }

    boolean join(boolean mayWait) {
        AtomicBoolean admitted = new AtomicBoolean();
        Command any = new InternalCommand.Loaded("g", 0);
        step(draft -> admitted.set(claims.allowsJoin(draft, 0, arrival(any, mayWait))));
        return admitted.get();
    }

    /** A join that arrived {@code agoMillis} before now. */
    boolean joinFrom(long agoMillis) {
        AtomicBoolean admitted = new AtomicBoolean();
        Arrival arrival = new Arrival(new InternalCommand.Loaded("g", 0), nowMillis - agoMillis, "fresh", true);
        step(draft -> admitted.set(claims.allowsJoin(draft, 0, arrival)));
        return admitted.get();
    }

    boolean mayHandOver(TopicPartition partition, String newOwner) {
        AtomicBoolean may = new AtomicBoolean();
        step(draft -> may.set(claims.mayHandOver(draft, partition, newOwner)));
        return may.get();
    }

    boolean mayKeep() {
        AtomicBoolean may = new AtomicBoolean();
        step(draft -> may.set(claims.mayKeep(draft)));
        return may.get();
    }

    boolean admitsDelete(String admissionId, boolean mayWait) {
        AtomicBoolean may = new AtomicBoolean();
        CommitCommand.AdmitDelete delete = new CommitCommand.AdmitDelete("g", admissionId, Set.of("t"));
        step(draft -> may.set(claims.allowsOffsetDelete(draft, 0, arrival(delete, mayWait), delete)));
        return may.get();
    }

    String described() {
        return claims.describe(group, memory);
    }

    /** Takes the claim as this identity; the group has these members afterwards. */
    ClaimStory heldAs(ClaimIdentity identity, String... memberIds) {
        join(true);
        report(new BrokerOutcome.Joined(identity, SESSION_MILLIS));
        members(memberIds);
        step(draft -> {});
        return this;
    }

    static CommitCommand.Admit commit(String admissionId, String memberId, TopicPartition... partitions) {
        return SampleCommits.admit(admissionId, memberId, memberId, 1, partitions);
    }

    /** A commit that comes by another connection than {@link #commit} of the same member. */
    static CommitCommand.Admit commitElsewhere(String admissionId, String memberId, TopicPartition... partitions) {
        return SampleCommits.admit(admissionId, "elsewhere", memberId, 1, partitions);
    }

    private void dispatch(GroupDraft draft, Arrival arrival) {
        Command command = arrival.command();
        openedUp = false;
        switch (command) {
            case InternalCommand.BrokersAnswered report ->
                openedUp = claims.onReport(draft, report, arrival.arrivedAtMillis());
            case InternalCommand.TimerFired fired ->
                claims.onTimer(draft, fired.timer().kind());
            case InternalCommand.Loaded loaded -> claims.onLoaded(draft, loaded);
            case CommitCommand.Admit admit -> claims.admitCommit(draft, 0, arrival, admit);
            case CommitCommand.AdmitFetch _ -> claims.admitFetch(draft, 0);
            case CommitCommand.Settled settled -> claims.onSettled(draft, 0, settled);
            case GroupCommand.Delete _ -> claims.delete(draft, 0, arrival);
            case GroupCommand.Release _ -> claims.release(draft, 0, arrival);
            default -> throw new IllegalArgumentException("not about a claim: " + command);
        }
    }

    private Arrival arrival(Command command, boolean mayWait) {
        return new Arrival(command, nowMillis, "fresh", mayWait);
    }

    private static Group evolve(Group group, GroupRecord record) {
        if (record instanceof CommonRecord.ClaimSet set) {
            return group.withClaim(set.claim());
        }
        if (record instanceof CommonRecord.GroupDeleted) {
            return group.withTyped(new NoGroup()).withClaim(new Claim.None());
        }
        if (record instanceof CommonRecord.CommitConnectionSet set) {
            return group.withCommitConnections(group.commitConnections().with(set.memberId(), set.connections()));
        }
        if (record instanceof CommonRecord.HistoryAppended || record instanceof GroupRecord.OfRemoval) {
            return group;
        }
        throw new IllegalStateException("the claim does not emit " + record);
    }
}
