package io.muster.runtime.mailbox;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.state.Decision;
import io.muster.runtime.timer.TimerQueue;

/** A member's last keep-alive, and the reply that the core allowed to be reused. */
public record CachedKeepAlive(
        MemberHeartbeat heartbeat, Decision.Reply reply, TimerQueue.Armed session, long shardVersion) {

    /** The first keep-alive on another connection needs a decision, because it supersedes the member's older connections. The
     * shortest interval changes only whether a response is held, and this one was not. */
    public boolean isRepeatedBy(MemberHeartbeat next) {
        Delivery last = heartbeat.delivery();
        return last.connection().id().equals(next.connection().id())
                && last.repeated() == next.repeated()
                && heartbeat.equals(next.withDelivery(last));
    }
}
