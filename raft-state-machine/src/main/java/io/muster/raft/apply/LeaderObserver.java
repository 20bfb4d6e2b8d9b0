package io.muster.raft.apply;

/** Is notified of each new leader of a shard. Called under Ratis's lock: returns at once. */
@FunctionalInterface
public interface LeaderObserver {
    void onLeader(String leaderId, long term);
}
