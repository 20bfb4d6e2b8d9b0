package io.muster.gateway.coordinator;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Records broker operations, and reports each as a successful join. */
final class OperationRecorder implements OperationExecutor {
    final List<Task> tasks = new CopyOnWriteArrayList<>();
    final List<BooleanSupplier> givenUp = new CopyOnWriteArrayList<>();

    @Override
    public void start(Task task, BooleanSupplier wanted, Consumer<BrokerOutcome> report) {
        tasks.add(task);
        givenUp.add(wanted);
        report.accept(new BrokerOutcome.Locked());
        report.accept(new BrokerOutcome.Joined(new ClaimIdentity("m", 1), 1_000));
    }
}
