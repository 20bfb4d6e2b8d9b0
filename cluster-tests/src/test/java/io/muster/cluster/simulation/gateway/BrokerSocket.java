package io.muster.cluster.simulation.gateway;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.SimulatedBroker;
import io.muster.cluster.simulation.machine.Pipe;
import io.muster.cluster.simulation.machine.VirtualTime;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A connection from a gateway to the broker, which takes one request at a time from it. What was written is carried out even if the
 * gateway has closed the connection since.
 */
final class BrokerSocket {
    /** A commit is held up on its way this often, in percent. */
    private static final int STALLED_COMMITS = 2;

    private static final int MAX_STALL_MILLIS = 15_000;

    private record Written(ApiMessage request, short version, long atMillis) {}

    private final VirtualTime time;
    private final SimulatedBroker broker;
    private final Pipe toBroker;
    private final Pipe toGateway;
    private final Deque<CompletableFuture<ApiMessage>> unanswered = new ArrayDeque<>();
    private final Deque<Written> atBroker = new ArrayDeque<>();
    private boolean open = true;

    BrokerSocket(SimulatedCluster cluster, String gatewayHost, String brokerHost, Executor gateway) {
        this.time = cluster.time();
        this.broker = cluster.broker();
        this.toBroker = new Pipe(cluster, gatewayHost, brokerHost, Runnable::run);
        this.toGateway = new Pipe(cluster, brokerHost, gatewayHost, gateway);
    }

    boolean isOpen() {
        return open;
    }

    void stall(long millis) {
        toBroker.stall(millis);
    }

    /** @param answer fails with an {@link IOException} if the connection ends before the response */
    void send(ApiMessage request, short version, CompletableFuture<ApiMessage> answer) {
        unanswered.add(answer);
        if (!open) {
            close();
            return;
        }
        boolean commits = request instanceof OffsetCommitRequestData || request instanceof TxnOffsetCommitRequestData;
        if (commits && time.chance(STALLED_COMMITS)) {
            stall(time.pick(MAX_STALL_MILLIS));
        }
        Written written = new Written(request, version, time.now());
        toBroker.send(() -> {
            atBroker.add(written);
            if (atBroker.size() == 1) {
                handleFirst();
            }
        });
    }

    /** A request that the broker drops stays first, so that nothing after it is handled. */
    private void handleFirst() {
        Written first = atBroker.element();
        broker.handle(
                first.request(), first.version(), first.atMillis(), () -> toGateway.send(this::close), response -> {
                    toGateway.send(() ->
                            Optional.ofNullable(unanswered.poll()).ifPresent(answer -> answer.complete(response)));
                    time.after(0, () -> {
                        atBroker.remove();
                        if (!atBroker.isEmpty()) {
                            handleFirst();
                        }
                    });
                });
    }

    void reset() {
        toBroker.dropHeld();
        close();
    }

    void close() {
        open = false;
        while (!unanswered.isEmpty()) {
            unanswered.remove().completeExceptionally(new IOException("the connection to the broker has ended"));
        }
    }
}
