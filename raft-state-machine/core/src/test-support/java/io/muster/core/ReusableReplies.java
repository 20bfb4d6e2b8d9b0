package io.muster.core;

import io.muster.core.message.Arrival;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import java.util.List;
import java.util.Optional;

/** Holds the core to its promise: while a reply is reusable, a decision on the same keep-alive gives that reply and nothing else. */
final class ReusableReplies {
    private static final long DAY_MILLIS = 86_400_000;

    private record Promise(Group group, DecisionContext context, MemberHeartbeat keepAlive, Decision.Reply reply) {
        boolean stands(Group now, DecisionContext later) {
            return later.nowMillis() < reply.reusableUntilMillis()
                    && later.topicsCreatedAtMillis() == context.topicsCreatedAtMillis()
                    && later.topics().equals(context.topics())
                    && later.memory().answersKeepAlivesLike(context.memory())
                    && now.equals(group);
        }
    }

    private final GroupEngine engine;
    private Optional<Promise> promise = Optional.empty();

    ReusableReplies(GroupEngine engine) {
        this.engine = engine;
    }

    /** Checks the current promise against the state after a decision, or else asks for a new one for one of its senders. */
    void check(Group group, DecisionContext context, List<Arrival> arrivals) {
        promise = promise.filter(made -> made.stands(group, context)).or(() -> ask(group, context, arrivals));
        promise.ifPresent(made -> checkAtItsEnd(made, context.memory()));
    }

    private Optional<Promise> ask(Group group, DecisionContext context, List<Arrival> arrivals) {
        if (arrivals.isEmpty()
                || !(arrivals.get(0).command() instanceof MemberHeartbeat heartbeat)
                || heartbeat.memberEpoch() <= 0) {
            return Optional.empty();
        }
        return decide(group, heartbeat.asKeepAlive(), context).replies().stream()
                .filter(reply -> context.nowMillis() < reply.reusableUntilMillis())
                .map(reply -> new Promise(group, context, heartbeat.asKeepAlive(), reply))
                .findFirst();
    }

    private void checkAtItsEnd(Promise made, LeaderMemory memory) {
        DecisionContext then = made.context();
        long passed = Math.min(DAY_MILLIS, made.reply().reusableUntilMillis() - 1 - then.nowMillis());
        Decision again = decide(
                made.group(),
                made.keepAlive(),
                new DecisionContext(
                        then.nowMillis() + passed,
                        then.wallMillis() + passed,
                        then.topicsCreatedAtMillis(),
                        then.topics(),
                        then.config(),
                        memory,
                        then.featureLevel(),
                        then.time()));
        if (!again.replies().equals(List.of(made.reply()))) {
            throw new AssertionError(made.reply() + " is not reusable: " + again);
        }
    }

    private Decision decide(Group group, MemberHeartbeat keepAlive, DecisionContext context) {
        return engine.decide(group, List.of(new Arrival(keepAlive, context.nowMillis(), "", true)), context);
    }
}
