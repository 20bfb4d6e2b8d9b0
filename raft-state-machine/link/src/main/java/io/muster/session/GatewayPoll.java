package io.muster.session;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ObservedGroup;
import io.muster.runtime.port.Requester;
import io.muster.support.Timers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks all gateways what they have seen of a classic group. Thread-safe. */
final class GatewayPoll {
    /** How long the members of a lost gateway may take to show at another: a dead machine's connections end by a request timeout. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final List<ConnectedGateway> gateways;
    private final PendingOperations pending;
    private final Timers timer;
    private volatile long conclusiveFromNanos;

    GatewayPoll(List<ConnectedGateway> gateways, PendingOperations pending, Timers timer) {
        this.gateways = gateways;
        this.pending = pending;
        this.timer = timer;
        this.conclusiveFromNanos = timer.nanoTime();
    }

    void onDisconnect() {
        conclusiveFromNanos = timer.nanoTime() + RECONNECT_NANOS;
    }

    CompletableFuture<ObservedGroup> askAll(String groupId, BrokerOperation question) {
        synchronized (pending) {
            boolean conclusive = !gateways.isEmpty() && timer.nanoTime() - conclusiveFromNanos >= 0;
            CompletableFuture<ObservedGroup> all =
                    CompletableFuture.completedFuture(conclusive ? ObservedGroup.NOTHING : ObservedGroup.UNKNOWN);
            for (ConnectedGateway gateway : gateways) {
                CompletableFuture<ObservedGroup> one = new CompletableFuture<>();
                pending.send(
                        gateway,
                        groupId,
                        question,
                        Requester.UNKNOWN,
                        outcome -> one.complete(
                                outcome instanceof BrokerOutcome.Observed seen ? seen.group() : ObservedGroup.UNKNOWN));
                all = all.thenCombine(one, ObservedGroup::plus);
            }
            return all;
        }
    }
}
