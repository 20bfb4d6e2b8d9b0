package io.muster.cluster.simulation.node;

import io.muster.cluster.simulation.machine.NodeClock;

/**
 * What work costs on a shard's thread. The costs are so high that starting {@value OverloadLife#GROUPS} groups keeps it busy for many seconds.
 * Work is free until {@link #limit} is called.
 */
public final class ShardSpeed {

    /** To take a command from the inbox. A keep-alive that needs no decision costs no more. */
    private static final long COMMAND_MICROS = 250;

    private static final long LOAD_MICROS = 5_000;
    private static final long DECISION_MICROS = 6_000;
    private static final long DECISION_WITH_RECORDS_MICROS = 20_000;

    private final NodeClock clock;
    private int slowdown;

    /** What the clock has not been told yet. */
    private long owedMicros;

    ShardSpeed(NodeClock clock) {
        this.clock = clock;
    }

    /** @param factor multiplies all costs: 1 is full speed, and 2 is half of it */
    public void limit(int factor) {
        slowdown = factor;
    }

    /** A command arrives on another thread. The shard's next task pays for it. */
    void onCommand() {
        owedMicros += slowdown * COMMAND_MICROS;
    }

    void onTask() {
        spend(0);
    }

    void onLoad() {
        spend(LOAD_MICROS);
    }

    void onDecision(boolean hasRecords) {
        spend(hasRecords ? DECISION_WITH_RECORDS_MICROS : DECISION_MICROS);
    }

    private void spend(long micros) {
        owedMicros += slowdown * micros;
        clock.spend(owedMicros / 1_000);
        owedMicros %= 1_000;
    }
}
