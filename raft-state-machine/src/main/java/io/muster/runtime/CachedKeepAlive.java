package io.muster.runtime;

import io.muster.core.Decision;
import io.muster.core.MemberHeartbeat;
import io.muster.core.MemberRequest.Connection;

/** A member's last keep-alive, and the reply that the core allowed to be reused. */
record CachedKeepAlive(MemberHeartbeat heartbeat, Decision.Reply reply, ShardTimers.Armed session, long shardVersion) {

    /** The first keep-alive on another connection needs a decision, because it supersedes the member's older connections. */
    boolean isRepeatedBy(MemberHeartbeat next) {
        Connection connection = heartbeat.connection();
        return connection.id().equals(next.connection().id()) && heartbeat.equals(next.on(connection));
    }
}
