package io.muster.runtime;

import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.Effect;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.TargetComputation;
import io.muster.core.message.TargetComputation.ComputedTarget;
import io.muster.runtime.port.ShardPorts;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts the effects of decisions, and returns their outcomes as commands to the leadership that started them. */
final class EffectRunner {
    private final FailingGroups failing;
    private final ShardPorts ports;
    private final Outcomes outcomes;

    /** Takes the outcomes of effects. */
    interface Outcomes {
        /** @param term of the decision that asked for the effect. Called on any thread */
        void take(long term, InternalCommand outcome);
    }

    EffectRunner(FailingGroups failing, ShardPorts ports, Outcomes outcomes) {
        this.failing = failing;
        this.ports = ports;
        this.outcomes = outcomes;
    }

    /** @param term of the decision that asks for it */
    void start(long term, Effect effect) {
        Consumer<InternalCommand> report = outcome -> outcomes.take(term, outcome);
        if (effect instanceof Effect.ClaimUpstream claim) {
            claim(
                    claim,
                    outcome -> report.accept(
                            new InternalCommand.ClaimReported(claim.groupId(), claim.operation(), outcome)));
        } else if (effect instanceof Effect.ComputeTarget compute) {
            String groupId = compute.groupId();
            ports.timers()
                    .executeInBackground(() -> report.accept(
                            new InternalCommand.TargetComputed(groupId, compute(groupId, compute.computation()))));
        } else {
            throw new IllegalArgumentException("unknown effect " + effect);
        }
    }

    private void claim(Effect.ClaimUpstream claim, Consumer<ClaimOutcome> report) {
        try {
            ports.upstream().claims().start(claim.groupId(), claim.operation(), report);
        } catch (RuntimeException | StackOverflowError e) {
            failing.add(claim.groupId(), e);
            report.accept(new ClaimOutcome.Unavailable(DecisionOutcomes.FAILED));
        }
    }

    private Optional<ComputedTarget> compute(String groupId, TargetComputation computation) {
        try {
            return Optional.of(computation.compute());
        } catch (RuntimeException | StackOverflowError e) {
            failing.add(groupId, e);
            return Optional.empty();
        }
    }
}
