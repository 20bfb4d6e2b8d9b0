package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.gateway.GatewayConnection;
import io.muster.cluster.simulation.gateway.SimulatedGateway;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.Pipe;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.gateway.message.ClientSoftware;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/** A client's end of one connection. It sends nothing before the gateway has answered once, and a request that times out ends it. */
final class ClientSocket {
    /** {@code socket.connection.setup.timeout.ms}. */
    private static final long SETUP_MILLIS = 10_000;

    /** @param onEnd gets the response, or nothing if the connection has ended */
    record Sent(ApiMessage request, long timeoutMillis, Consumer<Optional<ApiMessage>> onEnd) {}

    private final VirtualTime time;
    private final SimulatedGateway gateway;
    private final long connectAt;
    private final boolean timesEachRequest;
    private final Consumer<ClientSocket> onClosing;
    private final Pipe toGateway;
    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private Optional<GatewayConnection> accepted = Optional.empty();
    private long responseDelayMillis;
    private boolean established;
    private boolean closed;

    /** @param onClosing runs before the unanswered requests end */
    ClientSocket(
            SimulatedCluster cluster,
            SimulatedGateway gateway,
            int brokerId,
            long notBefore,
            Consumer<ClientSocket> onClosing) {
        this.time = cluster.time();
        this.gateway = gateway;
        this.connectAt = Math.max(notBefore, time.now());
        this.timesEachRequest = cluster.deployment().hasDefaultTimeouts();
        this.onClosing = onClosing;
        this.toGateway = new Pipe(cluster, Links.CLIENTS, gateway.host(), gateway.loop()::onReadable);
        Pipe toClient = new Pipe(cluster, gateway.host(), Links.CLIENTS, Runnable::run);
        Runnable reset = () -> toClient.send(this::close);
        gateway.onEnd(reset);
        toGateway.stall(connectAt - time.now());
        toGateway.send(() -> {
            accepted = Optional.of(new GatewayConnection(
                    cluster,
                    gateway,
                    brokerId,
                    response -> {
                        toClient.stall(responseDelayMillis);
                        toClient.send(() -> onResponse(response));
                    },
                    reset));
            accepted.ifPresent(gateway.serving()::onConnection);
            toClient.send(() -> {
                established = true;
                unanswered.forEach(this::write);
            });
        });
        if (cluster.deployment().advertises()) {
            closeAfter(SETUP_MILLIS, () -> !established);
        }
    }

    /** As by ApiVersions. Otherwise the gateway takes it for the current Java client. */
    void introduceAs(ClientSoftware software) {
        toGateway.send(() -> accepted.orElseThrow().onSoftware(software));
    }

    void delayResponses(long millis) {
        responseDelayMillis = millis;
    }

    SimulatedGateway gateway() {
        return gateway;
    }

    Pipe toGateway() {
        return toGateway;
    }

    boolean isEstablished() {
        return established;
    }

    boolean awaitsResponse() {
        return established && !unanswered.isEmpty();
    }

    void send(Sent sent) {
        unanswered.add(sent);
        if (established) {
            write(sent);
        }
        if (timesEachRequest || unanswered.size() == 1) {
            startTimeout(sent);
        }
    }

    private void write(Sent sent) {
        toGateway.send(() -> accepted.orElseThrow().onRequest(sent.request()));
    }

    @SuppressWarnings("ReferenceEquality") // A repeated request is equal to the first.
    private void startTimeout(Sent sent) {
        closeAfter(sent.timeoutMillis(), () -> unanswered.stream().anyMatch(each -> each == sent));
    }

    private void closeAfter(long millis, BooleanSupplier stillWaits) {
        time.after(Math.max(0, connectAt - time.now()) + millis, () -> {
            if (stillWaits.getAsBoolean()) {
                close();
            }
        });
    }

    private void onResponse(ApiMessage response) {
        if (!closed) {
            Sent answered = unanswered.remove();
            Optional.ofNullable(unanswered.peek()).ifPresent(this::startTimeout);
            answered.onEnd().accept(Optional.of(response));
        }
    }

    void close() {
        if (closed) {
            return;
        }
        closed = true;
        onClosing.accept(this);
        toGateway.send(() -> accepted.ifPresent(GatewayConnection::onHangUp));
        List<Sent> lost = List.copyOf(unanswered);
        unanswered.clear();
        lost.forEach(sent -> sent.onEnd().accept(Optional.empty()));
    }
}
