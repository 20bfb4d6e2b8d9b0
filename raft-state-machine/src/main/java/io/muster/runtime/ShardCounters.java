package io.muster.runtime;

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
