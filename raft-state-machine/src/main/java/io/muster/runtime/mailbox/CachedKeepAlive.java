package io.muster.runtime.mailbox;

import io.muster.core.message.MemberRequest;
import io.muster.core.state.Decision;
import io.muster.runtime.timer.TimerQueue;

/** A member's last keep-alive, and the reply that the core allowed to be reused. */
public record CachedKeepAlive(MemberRequest heartbeat, Decision.Reply reply, TimerQueue.Armed session) {}
