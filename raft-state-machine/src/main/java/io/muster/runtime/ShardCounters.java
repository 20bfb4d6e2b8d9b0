package io.muster.runtime;

import io.muster.core.Command;
import io.muster.core.CommitCommand;
import io.muster.core.CommonRecord;
import io.muster.core.Decision;
import io.muster.core.Group;
import io.muster.core.GroupRecord;
import io.muster.core.HistoryEntry;
import io.muster.core.MemberHeartbeat;
import io.muster.core.Response;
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

    void replied(Command command, Response response) {
        if (command instanceof MemberHeartbeat) {
            (response instanceof Response.Refused ? refusedHeartbeats : acceptedHeartbeats).increment();
        } else if (command instanceof CommitCommand.Admit) {
            (response instanceof Response.CommitAdmitted ? grantedAdmissions : refusedAdmissions).increment();
        }
    }

    /** The first history entry of each new epoch has its reason. Other entries are notes. */
    void applied(Group before, Decision decision) {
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

    void decided(int commandsDecided, boolean quiet) {
        commands.add(commandsDecided);
        (quiet ? quietDecisions : changingDecisions).increment();
    }

    void reused(int answers) {
        reusedAnswers.add(answers);
    }

    void proposed() {
        entries.increment();
    }

    void conflict() {
        conflicts.increment();
    }

    void unknownOutcome() {
        unknownOutcomes.increment();
    }

    void failed() {
        failures.increment();
    }
}
