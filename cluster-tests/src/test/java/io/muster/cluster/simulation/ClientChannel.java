package io.muster.cluster.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to one of the gateways. As in Kafka's clients, it sends nothing before the gateway has answered once, and a
 * request that times out ends it. The next request opens another.
 */
final class ClientChannel {
    static final long TIMEOUT_MILLIS = 5_000;

    /**
     * The back-off of a client that only freshness protects. A request may be late for as long as its gateway has not seen the client's
     * close, which a pause below the bound hides (ADR 20).
     */
    static final long BEYOND_FRESHNESS_MILLIS = SimulatedGateway.STALE_AFTER.toMillis() + 200;

    private static final int MAX_LATENESS_MILLIS = 12_000;

    private record Sent(ApiMessage request, long timeoutMillis, Consumer<Optional<ApiMessage>> onEnd) {}

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private final long backOffMillis;
    private @Nullable Socket socket;
    private long connectNotBefore;

    /** @param backOffMillis how long it waits to reconnect after it has left requests unanswered */
    ClientChannel(SimulatedCluster cluster, long backOffMillis) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.backOffMillis = backOffMillis;
    }

    /** @param onEnd gets the response, or nothing if the connection has ended */
    <R extends ApiMessage> void send(ApiMessage request, Class<R> type, Consumer<Optional<R>> onEnd) {
        send(request, TIMEOUT_MILLIS, type, onEnd);
    }

    /** @param timeoutMillis counts from when all earlier requests are answered */
    <R extends ApiMessage> void send(
            ApiMessage request, long timeoutMillis, Class<R> type, Consumer<Optional<R>> onEnd) {
        if (socket == null) {
            socket = new Socket();
        }
        socket.send(new Sent(request, timeoutMillis, response -> onEnd.accept(response.map(type::cast))));
    }

    /** The request is held up before its gateway, and the client goes on through another connection. */
    void sendLateAndGiveUp(ApiMessage request) {
        if (socket != null) {
            socket.toGateway.stall(time.pick(MAX_LATENESS_MILLIS));
            send(request, ApiMessage.class, response -> {});
            disconnect();
        }
    }

    /** Pauses the gateway that it is connected to, so that the next request waits there. */
    void pauseGateway(long millis) {
        if (socket != null) {
            socket.gateway.pause(millis);
        }
    }

    void disconnect() {
        if (socket != null) {
            socket.close();
        }
    }

    private final class Socket {
        private final SimulatedGateway gateway = cluster.gateway();
        private final Pipe toGateway = new Pipe(time, gateway.loop()::onReadable);
        private final Pipe toClient = new Pipe(time, Runnable::run);
        private final Deque<Sent> unanswered = new ArrayDeque<>();
        private GatewayConnection accepted;
        private boolean established;
        private boolean closed;

        Socket() {
            Runnable reset = () -> toClient.send(this::close);
            gateway.onEnd(reset);
            toGateway.stall(connectNotBefore - time.now());
            toGateway.send(() -> {
                accepted = new GatewayConnection(
                        cluster, gateway, response -> toClient.send(() -> onResponse(response)), reset);
                toClient.send(() -> {
                    established = true;
                    unanswered.forEach(this::write);
                });
            });
        }

        void send(Sent sent) {
            unanswered.add(sent);
            if (established) {
                write(sent);
            }
            if (unanswered.size() == 1) {
                startTimeout();
            }
        }

        private void write(Sent sent) {
            toGateway.send(() -> accepted.onRequest(sent.request()));
        }

        @SuppressWarnings("ReferenceEquality") // A repeated request is equal to the first.
        private void startTimeout() {
            Sent first = unanswered.peek();
            if (first != null) {
                time.after(Math.max(0, connectNotBefore - time.now()) + first.timeoutMillis(), () -> {
                    if (unanswered.peek() == first) {
                        close();
                    }
                });
            }
        }

        private void onResponse(ApiMessage response) {
            if (!closed) {
                Sent answered = unanswered.remove();
                startTimeout();
                answered.onEnd().accept(Optional.of(response));
            }
        }

        void close() {
            if (closed) {
                return;
            }
            closed = true;
            socket = null;
            toGateway.send(() -> accepted.onHangUp());
            List<Sent> lost = List.copyOf(unanswered);
            unanswered.clear();
            if (established && !lost.isEmpty()) {
                connectNotBefore = time.now() + backOffMillis;
            }
            lost.forEach(sent -> sent.onEnd().accept(Optional.empty()));
        }
    }
}
