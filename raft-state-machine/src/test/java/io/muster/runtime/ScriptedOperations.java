package io.muster.runtime;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription.Coverage;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Records a shard's broker operations. Each succeeds at once, unless the test holds back its kind. */
final class ScriptedOperations {
    record Call(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report) {}

    final List<Call> calls = new ArrayList<>();
    final List<Call> held = new ArrayList<>();

    /** Whether a join's outcome says nothing of its partitions and topics. */
    boolean joinsUnassigned;

    private Predicate<BrokerOperation> holds = operation -> false;

    void start(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report) {
        Call call = new Call(groupId, operation, report);
        calls.add(call);
        if (holds.test(operation)) {
            held.add(call);
        } else {
            answer(call);
        }
    }

    void hold(Class<? extends BrokerOperation> kind) {
        holds = kind::isInstance;
    }

    void answerOldest() {
        answer(held.remove(0));
    }

    /** Answers all that is held, and holds nothing more. */
    void release() {
        holds = operation -> false;
        while (!held.isEmpty()) {
            answerOldest();
        }
    }

    /** The group of each operation of this kind so far. */
    List<String> groupsOf(Class<? extends BrokerOperation> kind) {
        return calls.stream()
                .filter(call -> kind.isInstance(call.operation()))
                .map(Call::groupId)
                .toList();
    }

    List<String> fenced() {
        return groupsOf(BrokerOperation.Fence.class);
    }

    private void answer(Call call) {
        ClaimIdentity identity = new ClaimIdentity("claim-" + calls.indexOf(call), 1);
        if (call.operation() instanceof BrokerOperation.Join join) {
            int sessionMillis = join.sessionTimeoutMillis();
            call.report()
                    .accept(
                            joinsUnassigned
                                    ? new BrokerOutcome.Joined(identity, sessionMillis)
                                    : new BrokerOutcome.Joined(
                                            identity, sessionMillis, false, OffsetsDigest.EMPTY, true, Coverage.EXACT));
        } else if (call.operation() instanceof BrokerOperation.Fence) {
            call.report().accept(new BrokerOutcome.Fenced(identity, true, 1, true, Coverage.EXACT));
        } else if (call.operation() instanceof BrokerOperation.Heartbeat) {
            call.report().accept(new BrokerOutcome.HeartbeatOk());
        }
    }
}
