package io.muster.runtime.query;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.Group;
import io.muster.core.value.HistoryEntry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a shard's leader does, from the start of the process. Any thread may read. */
public final class ShardCounters {
    private final LongAdder commands = new LongAdder();
    private final LongAdder reusedAnswers = new LongAdder();
    private final LongAdder quietDecisions = new LongAdder();
    private final LongAdder changingDecisions = new LongAdder();
    private final LongAdder entries = new LongAdder();
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder unknownOutcomes = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final LongAdder acceptedHeartbeats = new LongAdder();
    private final LongAdder refusedHeartbeats = new LongAdder();
    private final LongAdder grantedAdmissions = new LongAdder();
    private final LongAdder refusedAdmissions = new LongAdder();
    private final Map<HistoryEntry.Reason, Long> rebalances = new ConcurrentHashMap<>();

    /**
     * What was counted so far.
     *
     * @param commands commands decided on
     * @param reusedAnswers keep-alives answered without a decision
     * @param quietDecisions decisions that changed nothing
     * @param changingDecisions decisions with records
     * @param entries log entries proposed
     * @param conflicts decisions that the guard refused
     * @param unknownOutcomes decisions whose outcome is unknown
     * @param failures decisions that ended in an exception
     */
    public record Totals(
            long commands,
            long reusedAnswers,
            long quietDecisions,
            long changingDecisions,
            long entries,
            long conflicts,
            long unknownOutcomes,
            long failures) {}

    public Totals counts() {
        return new Totals(
                commands.sum(),
                reusedAnswers.sum(),
                quietDecisions.sum(),
                changingDecisions.sum(),
                entries.sum(),
                conflicts.sum(),
                unknownOutcomes.sum(),
                failures.sum());
    }

    /** Includes the keep-alives that needed no decision. */
    public long acceptedHeartbeats() {
        return acceptedHeartbeats.sum() + reusedAnswers.sum();
    }

    public long refusedHeartbeats() {
        return refusedHeartbeats.sum();
    }

    /** One admission may cover many commits (ADR 4). */
    public long grantedAdmissions() {
        return grantedAdmissions.sum();
    }

    public long refusedAdmissions() {
        return refusedAdmissions.sum();
    }

    /** How often a group's epoch rose for this reason. */
    public long rebalances(HistoryEntry.Reason reason) {
        return rebalances.getOrDefault(reason, 0L);
    }

    public void replied(Command command, Response response) {
        if (command instanceof MemberHeartbeat) {
            (response instanceof Response.Refused ? refusedHeartbeats : acceptedHeartbeats).increment();
        } else if (command instanceof CommitCommand.Admit) {
            (response instanceof Response.CommitAdmitted ? grantedAdmissions : refusedAdmissions).increment();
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

    public void decided(int commandsDecided, boolean quiet) {
        commands.add(commandsDecided);
        (quiet ? quietDecisions : changingDecisions).increment();
    }

    public void reused(int answers) {
        reusedAnswers.add(answers);
    }

    public void proposed() {
        entries.increment();
    }

    public void conflict() {
        conflicts.increment();
    }

    public void unknownOutcome() {
        unknownOutcomes.increment();
    }

    public void failed() {
        failures.increment();
    }
}
