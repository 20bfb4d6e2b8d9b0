package io.muster.runtime;

import io.muster.core.claim.RoutineCommits;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.runtime.mailbox.CachedKeepAlive;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.port.Clock;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import io.muster.runtime.timer.GroupTimers;
import io.muster.runtime.timer.TimerQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The quiet path (ADR 6): answers a keep-alive that equals the member's last one without a decision, in constant time, and so the
 * {@link RoutineCommits} of a group at rest. Confined to the shard's thread.
 */
final class QuietPath {
    /** A response that waits for the confirmation of the leadership. */
    private record Unconfirmed(PendingCommand command, Response response) {}

    private final Clock clock;
    private final GroupTimers timers;
    private final GroupDecider decider;
    private final HeartbeatPacer pacer;
    private final Proposals proposals;
    private final ShardCounters counters;
    private List<Unconfirmed> unconfirmed = new ArrayList<>();

    QuietPath(
            Clock clock,
            GroupTimers timers,
            GroupDecider decider,
            HeartbeatPacer pacer,
            Proposals proposals,
            ShardCounters counters) {
        this.clock = clock;
        this.timers = timers;
        this.decider = decider;
        this.pacer = pacer;
        this.proposals = proposals;
        this.counters = counters;
    }

    /** Keeps the reusable replies of a decision whose timers have been applied. */
    void remember(GroupMailbox mailbox, PendingReplies replies) {
        for (Decision.Reply reply : replies.decision().replies()) {
            PendingCommand pending = replies.commands().get(reply.arrival());
            if (pending.command() instanceof GroupCommand.ConnectionClosed closed) {
                mailbox.dropKeepAliveOfOtherConnection(
                        closed.memberId(), closed.connection().id());
            }
            if (!(pending.command() instanceof MemberHeartbeat heartbeat)) {
                continue;
            }
            mailbox.dropKeepAliveOfOtherConnection(
                    heartbeat.memberId(), heartbeat.connection().id());
            if (pending.arrivedAtMillis() < reply.reusableUntilMillis()) {
                TimerQueue.Armed session = timers.sessionOf(mailbox.groupId(), heartbeat.memberId());
                MemberHeartbeat kept = heartbeat
                        .withSender(mailbox.group().intern(heartbeat.sender()))
                        .withConnection(
                                Connection.justOpened(heartbeat.connection().id()));
                mailbox.keep(new CachedKeepAlive(kept, reply, session, decider.sharedInputsVersion()));
            }
        }
    }

    /** Queues the command's response for {@link #release}; false if the command needs a decision. */
    boolean answer(GroupMailbox mailbox, PendingCommand pending) {
        return pending.command() instanceof CommitCommand
                ? answerCommit(mailbox, pending)
                : answerKeepAlive(mailbox, pending);
    }

    private boolean answerCommit(GroupMailbox mailbox, PendingCommand pending) {
        long now = clock.monotonicMillis();
        RoutineCommits.Result result = mailbox.isIdle() && !pending.isObsolete(now)
                ? decider.routine(mailbox, pending.command(), now).orElse(null)
                : null;
        if (result == null) {
            return false;
        }
        mailbox.remember(mailbox.memory().withCommits(result.commits()));
        timers.apply(mailbox.groupId(), result.timers());
        counters.replied(pending.command(), result.response());
        if (pending.command() instanceof CommitCommand.Settled) {
            pending.answer(result.response()); // nobody reads it
        } else {
            unconfirmed.add(new Unconfirmed(pending, result.response()));
        }
        return true;
    }

    /** Renews the sender's session. */
    private boolean answerKeepAlive(GroupMailbox mailbox, PendingCommand pending) {
        CachedKeepAlive last = pending.command() instanceof MemberHeartbeat heartbeat
                ? mailbox.lastKeepAlive(heartbeat.memberId())
                : null;
        if (last == null
                || last.shardVersion() != decider.sharedInputsVersion()
                || !last.isRepeatedBy((MemberHeartbeat) pending.command())) {
            return false;
        }
        long now = clock.monotonicMillis();
        if (now >= last.reply().reusableUntilMillis() || !last.session().restart(now)) {
            return false;
        }
        last.session().recordHeartbeat(pending.arrivedAtMillis());
        Response response = pacer.pace(
                mailbox,
                mailbox.group(),
                mailbox.memory(),
                (MemberHeartbeat) pending.command(),
                last.reply().response());
        counters.add(Count.REUSED_ANSWERS, 1);
        counters.add(Count.ACCEPTED_HEARTBEATS, 1);
        unconfirmed.add(new Unconfirmed(pending, response));
        return true;
    }

    /** Sends the queued responses once the leadership is confirmed, and refuses them otherwise. */
    void release() {
        if (unconfirmed.isEmpty()) {
            return;
        }
        List<Unconfirmed> batch = unconfirmed;
        unconfirmed = new ArrayList<>();
        CompletableFuture<Void> unused = proposals
                .confirmLeadership()
                .thenAccept(leads -> batch.forEach(
                        each -> each.command().answer(leads ? each.response() : PendingReplies.OUTCOME_UNKNOWN)));
    }

    /** Refuses the queued responses because the leadership has ended. */
    void refuseAll() {
        unconfirmed.forEach(each -> each.command().answer(PendingReplies.OUTCOME_UNKNOWN));
    }
}
