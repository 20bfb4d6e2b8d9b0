package io.muster.core;

/**
 * The connection on which a member last committed.
 *
 * @param id see {@link CommitCommand.Connection}
 * @param recordedAt the logical time of its first commit: a connection that was opened after it is newer
 */
public record CommitConnection(String id, ShardTime recordedAt) {}
