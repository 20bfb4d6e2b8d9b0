package io.muster.runtime.query;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.Group;
import io.muster.core.value.assignment.AssignorFailure;
import io.muster.core.value.history.HistoryEntry;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a shard's leader does, from the start of the process. Any thread may read. */
public final class ShardCounters {
    private final Map<Count, LongAdder> counts = new EnumMap<>(Count.class);
    private final Map<HistoryEntry.Reason, Long> rebalances = new ConcurrentHashMap<>();
    private final Map<AssignorFailure.Reason, Long> assignorFailures = new ConcurrentHashMap<>();

    /** What is counted. */
    public enum Count {
        /** Commands that were decided on. */
        COMMANDS,
        /** Keep-alives that were answered without a decision. */
        REUSED_ANSWERS,
        /** Decisions without records. */
        QUIET_DECISIONS,
        /** Log entries that were proposed. */
        ENTRIES,
        /** Decisions that the guard refused. */
        CONFLICTS,
        UNKNOWN_OUTCOMES,
        /** Decisions and tasks that ended in an exception. */
        FAILURES,
        /** Includes the reused answers. */
        ACCEPTED_HEARTBEATS,
        REFUSED_HEARTBEATS,
        /** One admission may cover many commits (ADR 4). */
        GRANTED_ADMISSIONS,
        REFUSED_ADMISSIONS
    }

    public ShardCounters() {
        EnumSet.allOf(Count.class).forEach(count -> counts.put(count, new LongAdder()));
    }

    public long get(Count count) {
        return Objects.requireNonNull(counts.get(count)).sum();
    }

    public void add(Count count, int amount) {
        Objects.requireNonNull(counts.get(count)).add(amount);
    }

    /** How often a group's epoch rose for this reason. */
    public long rebalances(HistoryEntry.Reason reason) {
        return rebalances.getOrDefault(reason, 0L);
    }

    /** How often a custom assignor gave no target for this reason. */
    public long assignorFailures(AssignorFailure.Reason reason) {
        return assignorFailures.getOrDefault(reason, 0L);
    }

    public void replied(Command command, Response response) {
        if (command instanceof MemberHeartbeat) {
            add(response instanceof Response.Refused ? Count.REFUSED_HEARTBEATS : Count.ACCEPTED_HEARTBEATS, 1);
        } else if (command instanceof CommitCommand.Admit) {
            add(response instanceof Response.CommitAdmitted ? Count.GRANTED_ADMISSIONS : Count.REFUSED_ADMISSIONS, 1);
        } else if (command instanceof InternalCommand.TargetComputed computed) {
            computed.failure().ifPresent(failure -> assignorFailures.merge(failure.reason(), 1L, Long::sum));
        }
    }

    /** The first history entry of each new epoch has its reason. Other entries are notes. */
    public void applied(Group before, Decision decision) {
        int epoch = before.typed().groupEpoch();
        for (GroupRecord record : decision.records()) {
            if (record instanceof CommonRecord.HistoryAppended appended) {
                HistoryEntry entry = appended.entry();
                if (entry.groupEpoch() > epoch) {
                    rebalances.merge(entry.reason(), 1L, Long::sum);
                }
                epoch = entry.groupEpoch();
            }
        }
    }
}
