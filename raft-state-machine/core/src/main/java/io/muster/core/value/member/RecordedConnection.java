package io.muster.core.value.member;

/**
 * A member's newest connection for one purpose, as the log keeps it for the next leader.
 *
 * @param id see {@code MemberRequest.Connection}
 * @param recordedAt the logical time of its first request: a connection that was opened after it is newer
 */
public record RecordedConnection(String id, ShardTime recordedAt) {}
