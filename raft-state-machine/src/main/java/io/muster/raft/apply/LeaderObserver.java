package io.muster.raft.apply;

/** Hears who leads a shard. Called under Ratis's lock: returns at once. */
@FunctionalInterface
public interface LeaderObserver {
    void leads(String leaderId, long term);
}
