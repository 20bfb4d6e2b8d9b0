package io.muster.runtime.mailbox;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.state.Decision;
import io.muster.runtime.timer.TimerQueue;

/** A member's last keep-alive, and the reply that the core allowed to be reused. */
public record CachedKeepAlive(MemberRequest heartbeat, Decision.Reply reply, TimerQueue.Armed session) {
    /** The shortest interval changes only whether a response is held, and this one was not. */
    public CachedKeepAlive withMinInterval(int millis) {
        if (heartbeat instanceof MemberHeartbeat last && last.delivery().minIntervalMillis() != millis) {
            return new CachedKeepAlive(
                    last.withDelivery(new MemberHeartbeat.Delivery(last.connection(), last.repeated(), millis)),
                    reply,
                    session);
        }
        return this;
    }
}
