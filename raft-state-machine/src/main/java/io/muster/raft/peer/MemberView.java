package io.muster.raft.peer;

import org.apache.ratis.server.protocol.TermIndex;

/**
 * What one member sees of a shard's leader, and how far its own log reaches.
 *
 * @param term the member's current term
 * @param leaderDead whether the leader of that term has dropped its stream to the member, and its port refuses connections
 * @param avoidsLeading whether another member would serve the shard better
 */
public record MemberView(long term, boolean leaderDead, TermIndex lastEntry, boolean avoidsLeading) {}
