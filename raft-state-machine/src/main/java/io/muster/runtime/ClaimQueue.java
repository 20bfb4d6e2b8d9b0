package io.muster.runtime;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.Effect;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.ClaimProgress.FirstJoin.Stage;
import io.muster.core.value.claim.Claim;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.GroupMailboxes;
import io.muster.runtime.port.Clock;
import io.muster.support.FairQueue;
import io.muster.support.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the expensive broker operations that come in thousands: a new leader's fences, and the joins that first commits wait for (ADR 30).
 * The rest of them wait here, where nothing times out and no other group's requests queue behind them. Confined to the shard's thread,
 * except for {@link #start}.
 */
final class ClaimQueue {
    static final int MAX_IN_PROGRESS = 32;

    /** If none of them ends for so long, their broker may hang. They then count no longer, so that the groups of other brokers go on. */
    static final long SILENCE_MILLIS = 1_000;

    private record Step(GroupMailbox mailbox, Effect.AskBrokers effect) {}

    private final TermExecutor term;
    private final Clock clock;
    private final GroupMailboxes mailboxes;
    private final Consumer<Effect> effects;
    private final FairQueue<Step> waiting = new FairQueue<>();
    private final List<Step> inProgress = new ArrayList<>();

    /** Doubles with each silence until nothing waits, to get past any number of groups of a hung broker. */
    private int limit = MAX_IN_PROGRESS;

    private long progressAtMillis;

    ClaimQueue(TermExecutor term, Clock clock, GroupMailboxes mailboxes, Consumer<Effect> effects) {
        this.term = term;
        this.clock = clock;
        this.mailboxes = mailboxes;
        this.effects = effects;
    }

    /** Starts an effect of any kind, now or in its turn. Any thread. */
    void start(Effect effect) {
        if (effect instanceof Effect.AskBrokers claim
                && (claim.operation() instanceof BrokerOperation.Prioritize
                        || claim.operation() instanceof BrokerOperation.Fence)) {
            term.execute(() -> mailboxes.find(claim.groupId()).ifPresent(mailbox -> add(new Step(mailbox, claim))));
        } else {
            effects.accept(effect);
        }
    }

    private void add(Step step) {
        GroupMailbox mailbox = step.mailbox();
        boolean isFence = step.effect().operation() instanceof BrokerOperation.Fence;
        if (isFence && mailbox.memory().commits().known()) {
            effects.accept(step.effect()); // a running group's hand-over
            return;
        }
        Priority priority =
                isFence || mailbox.group().typed().migration().isUnderWay() ? Priority.RUNNING : Priority.BEGUN;
        // The retries of a broker that is down must not keep the groups of the others waiting.
        boolean isRetry = mailbox.memory().claim().failures().count() > 0;
        waiting.add(step, isRetry ? Priority.NEW : priority, mailbox.tenant(), mailbox.rank(), clock.monotonicMillis());
    }

    /** Starts as many operations as have room. Must be called after the decisions of every turn. */
    void advance() {
        long now = clock.monotonicMillis();
        if (inProgress.removeIf(ClaimQueue::isOver) || inProgress.isEmpty()) {
            progressAtMillis = now;
        } else if (now - progressAtMillis >= SILENCE_MILLIS) {
            progressAtMillis = now;
            limit *= 2;
            inProgress.clear();
        }

        for (Step next = poll(); next != null; next = poll()) {
            if (!isOver(next)) {
                inProgress.add(next);
                effects.accept(next.effect());
            }
        }
        if (waiting.isEmpty()) {
            limit = MAX_IN_PROGRESS;
        } else {
            term.inbox().wakeUpAt(progressAtMillis + SILENCE_MILLIS, now);
        }
    }

    private @Nullable Step poll() {
        return inProgress.size() < limit ? waiting.poll() : null;
    }

    /** Whether the group no longer waits for the operation. One that was unloaded meanwhile asks anew. */
    private static boolean isOver(Step step) {
        if (!step.mailbox().isLoaded()) {
            return true;
        }
        ClaimProgress progress = step.mailbox().memory().claim();
        BrokerOperation operation = step.effect().operation();
        return operation instanceof BrokerOperation.Prioritize
                ? progress.firstJoin().stage() != Stage.PRIORITIZED
                        || step.mailbox().group().claim() instanceof Claim.Held
                : !operation.equals(progress.operation().orElse(null));
    }

    /** Whether a fence that nobody waits for should be put off. Most of the room is kept for the others. */
    boolean isBusy() {
        return inProgress.size() >= MAX_IN_PROGRESS / 8;
    }

    /** When the operation that has waited longest was asked for; {@link Long#MAX_VALUE} if none waits. */
    long oldestMillis() {
        return waiting.oldestMillis();
    }
}
