package io.muster.runtime;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.state.Decision;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.CoordinatorConfig;
import io.muster.runtime.mailbox.CachedKeepAlive;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.port.Clock;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Shortens the heartbeat interval in responses, because a member learns of a change only with its next heartbeat (ADR 28). The interval
 * that the core has named is the upper bound. Confined to the shard's thread.
 */
final class HeartbeatPacer {
    /** For a member that waits for a partition or task. */
    static final int WAITING_MILLIS = MemberHeartbeat.Delivery.SHORTEST;

    /** For the members of a group that has changed lately. */
    static final int CHANGING_MILLIS = 500;

    /** Members at rest get the first of these that keeps their shard within {@link #RESTING_PER_SECOND}, or else the configured interval. */
    private static final int[] RESTING_MILLIS = {500, 1_000, 2_000};

    static final int RESTING_PER_SECOND = 1_000;

    /** The same for heartbeats that the gateways answer. */
    static final int LEASED_PER_SECOND = 5_500;

    /** An owner hears of a revocation within 5 s. One that takes much longer is not worth ten heartbeats a second. */
    static final long QUICK_HAND_OVER_MILLIS = 10_000;

    /** Deployments replace their instances one after the other. */
    static final long SERIES_MILLIS = 30_000;

    /** A status that lasts is logged three more times than at the configured interval. */
    private static final int BACK_OFF_FACTOR = 2;

    /** The budget of responses with {@link #WAITING_MILLIS} or {@link #CHANGING_MILLIS}. Half of it is kept for members that wait. */
    static final int BUDGET = 1_000;

    static final int BUDGET_REFILL_MILLIS = 2_000;

    private final CoordinatorConfig config;
    private final Clock clock;
    private final IntSupplier members;
    private final Backlog backlog;
    private double budget = BUDGET;
    private long refilledAtMillis;

    /** @param members counts those of the shard */
    HeartbeatPacer(CoordinatorConfig config, Clock clock, IntSupplier members, Backlog backlog) {
        this.config = config;
        this.clock = clock;
        this.members = members;
        this.backlog = backlog;
        this.refilledAtMillis = clock.monotonicMillis();
    }

    /** The same replies with their intervals shortened. The mailbox must still hold the group as it was before the decision. */
    PendingReplies pace(GroupMailbox mailbox, PendingReplies replies) {
        Decision decision = replies.decision();
        if (isChange(mailbox.group(), decision.after())) {
            mailbox.onChange(clock.monotonicMillis());
        }
        if (replies.commands().stream().noneMatch(pending -> pending.command() instanceof MemberHeartbeat)) {
            return replies;
        }
        List<Decision.Reply> paced = decision.replies().stream()
                .map(reply -> replies.commands().get(reply.arrival()).command() instanceof MemberHeartbeat heartbeat
                        ? new Decision.Reply(
                                reply.arrival(),
                                pace(
                                        mailbox,
                                        decision.after(),
                                        decision.memory(),
                                        heartbeat,
                                        reply.response(),
                                        RESTING_PER_SECOND))
                        : reply)
                .toList();
        return new PendingReplies(decision.withReplies(paced), replies.commands());
    }

    private static boolean isChange(Group before, Group after) {
        return after.typed().groupEpoch() != before.typed().groupEpoch()
                || after.typed().assignmentEpoch() != before.typed().assignmentEpoch()
                || !after.freeze().terms().equals(before.freeze().terms())
                || after.isSeeking() != before.isSeeking();
    }

    /** @param leased whether a gateway will repeat the response */
    Response pace(GroupMailbox mailbox, CachedKeepAlive last, boolean leased) {
        Response response = last.reply().response();
        return last.heartbeat() instanceof MemberHeartbeat heartbeat
                ? pace(
                        mailbox,
                        mailbox.group(),
                        mailbox.memory(),
                        heartbeat,
                        response,
                        leased ? LEASED_PER_SECOND : RESTING_PER_SECOND)
                : response;
    }

    /** The group and its memory are as the response shows them. */
    private Response pace(
            GroupMailbox mailbox,
            Group group,
            LeaderMemory memory,
            MemberHeartbeat heartbeat,
            Response response,
            int perSecond) {
        if (!GroupConfigs.allowsShortInterval(group, heartbeat, config) || backlog.isBehind()) {
            return response;
        }
        if (response instanceof ConsumerHeartbeatResponse answer && answer.memberEpoch() > 0) {
            int millis = choose(mailbox, isWaiting(group.typed(), answer.memberId()), perSecond);
            return answer.withHeartbeatInterval(Math.min(millis, answer.heartbeatIntervalMillis()));
        }
        if (response instanceof StreamsHeartbeatResponse answer && answer.memberEpoch() > 0 && !lacksSource(answer)) {
            long millis = answer.hasOnlyNotices()
                    ? choose(mailbox, isWaiting(group.typed(), answer.memberId()), perSecond)
                    : backOff(mailbox, memory);
            return answer.withHeartbeatInterval(
                    (int) Math.min(millis, answer.settings().heartbeatIntervalMillis()));
        }
        return response;
    }

    /** Streams waits for a source topic for two intervals, and then fails. */
    private static boolean lacksSource(StreamsHeartbeatResponse answer) {
        return answer.status().stream().anyMatch(status -> status.code() == StreamsStatus.Code.MISSING_SOURCE_TOPICS);
    }

    /**
     * Streams logs a warning for each response with a status. So it waits out the initial rebalance delay, and from then on backs off. A
     * target that is computed in the background, or a new internal topic, is usually ready for its next heartbeat.
     */
    private long backOff(GroupMailbox mailbox, LeaderMemory memory) {
        long nowMillis = clock.monotonicMillis();
        long delayEndsAtMillis = memory.streams().delayEndsAtMillis();
        if (nowMillis < delayEndsAtMillis) {
            return Math.max(WAITING_MILLIS, delayEndsAtMillis - nowMillis);
        }
        long waitedMillis = Math.min(SERIES_MILLIS, nowMillis - Math.max(delayEndsAtMillis, mailbox.changedAtMillis()));
        return spend(BUDGET / 2) ? Math.max(CHANGING_MILLIS, BACK_OFF_FACTOR * waitedMillis) : Integer.MAX_VALUE;
    }

    /** A member that has something to give up reports that by itself, as soon as it is done. */
    private static boolean isWaiting(TypedGroup group, String memberId) {
        return !group.isReconciled()
                && group.find(memberId)
                        .filter(member -> !member.current().isRevoking()
                                && !member.current().hasReached(member.target()))
                        .isPresent();
    }

    private int choose(GroupMailbox mailbox, boolean waits, int perSecond) {
        long sinceChangeMillis = clock.monotonicMillis() - mailbox.changedAtMillis();
        if (waits && spend(0)) {
            return sinceChangeMillis < QUICK_HAND_OVER_MILLIS ? WAITING_MILLIS : CHANGING_MILLIS;
        }
        if (sinceChangeMillis < SERIES_MILLIS && spend(BUDGET / 2)) {
            return CHANGING_MILLIS;
        }
        return restingMillis(perSecond);
    }

    private int restingMillis(int perSecond) {
        for (int millis : RESTING_MILLIS) {
            if (members.getAsInt() <= perSecond * millis / 1_000) {
                return millis;
            }
        }
        return Integer.MAX_VALUE;
    }

    /** Takes one response from the budget, unless that would leave less than the reserve. */
    private boolean spend(int reserve) {
        long nowMillis = clock.monotonicMillis();
        budget = Math.min(BUDGET, budget + (double) (nowMillis - refilledAtMillis) * BUDGET / BUDGET_REFILL_MILLIS);
        refilledAtMillis = nowMillis;
        if (budget < reserve + 1) {
            return false;
        }
        budget--;
        return true;
    }
}
