package io.muster.runtime;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.Effect;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.InternalCommand.ClaimReported;
import io.muster.core.message.InternalCommand.TargetComputed;
import io.muster.core.message.TargetComputation.ComputedTarget;
import io.muster.runtime.port.ShardPorts;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts the effects of decisions, and returns their outcomes as commands to the leadership that started them. Any thread. */
final class EffectRunner {
    private final FailingGroups failing;
    private final ShardPorts ports;
    private final Consumer<InternalCommand> outcomes;

    EffectRunner(FailingGroups failing, ShardPorts ports, Consumer<InternalCommand> outcomes) {
        this.failing = failing;
        this.ports = ports;
        this.outcomes = outcomes;
    }

    void start(Effect effect) {
        if (effect instanceof Effect.ClaimUpstream claim) {
            claim(claim.groupId(), claim.operation());
        } else if (effect instanceof Effect.ComputeTarget compute) {
            ports.timers()
                    .executeInBackground(
                            () -> outcomes.accept(new TargetComputed(compute.groupId(), compute(compute))));
        } else {
            throw new IllegalArgumentException("unknown effect " + effect);
        }
    }

    private void claim(String groupId, ClaimOperation operation) {
        Consumer<ClaimOutcome> report = outcome -> outcomes.accept(new ClaimReported(groupId, operation, outcome));
        try {
            ports.upstream().claims().start(groupId, operation, report);
        } catch (RuntimeException | StackOverflowError e) {
            failing.add(groupId, e);
            report.accept(new ClaimOutcome.Unavailable(DecisionOutcomes.FAILED));
        }
    }

    private Optional<ComputedTarget> compute(Effect.ComputeTarget effect) {
        try {
            return Optional.of(effect.computation().compute());
        } catch (RuntimeException | StackOverflowError e) {
            failing.add(effect.groupId(), e);
            return Optional.empty();
        }
    }
}
