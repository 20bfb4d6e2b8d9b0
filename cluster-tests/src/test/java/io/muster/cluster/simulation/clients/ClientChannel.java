package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.gateway.SimulatedGateway;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.gateway.message.ClientSoftware;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to its coordinator. As in the Java client, it stays open after a retriable error. Once it has ended, the next
 * request opens another.
 */
public final class ClientChannel {
    public static final long TIMEOUT_MILLIS = 5_000;

    /**
     * The back-off of a client that only freshness protects. A request may be late for as long as its gateway has not seen the client's
     * close, which a pause below the bound hides (ADR 20).
     */
    static final long BEYOND_FRESHNESS_MILLIS = SimulatedGateway.STALE_AFTER.toMillis() + 200;

    private static final int MAX_LATENESS_MILLIS = 12_000;

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private final long backOffMillis;
    private final ClientLookup lookup;
    private final Deque<ClientSocket.Sent> unsent = new ArrayDeque<>();
    private @Nullable ClientSocket socket;
    private long connectNotBefore;
    private ClientSoftware software = ClientSoftware.JAVA;
    private long responseDelayMillis;

    /** @param backOffMillis how long it waits to reconnect after it has left requests unanswered, except under {@code Deployment.DEFAULTS} */
    ClientChannel(SimulatedCluster cluster, String groupId, long backOffMillis) {
        this.lookup = new ClientLookup(cluster, groupId);
        this.cluster = cluster;
        this.time = cluster.time();
        this.backOffMillis = backOffMillis;
    }

    /** @param onEnd gets the response, or nothing if the connection has ended */
    <R extends ApiMessage> void send(ApiMessage request, Class<R> type, Consumer<Optional<R>> onEnd) {
        send(request, cluster.deployment().clientTimeoutMillis(), type, onEnd);
    }

    /** @param timeoutMillis counts from when all earlier requests are answered, but from now under {@code Deployment.DEFAULTS} */
    <R extends ApiMessage> void send(
            ApiMessage request, long timeoutMillis, Class<R> type, Consumer<Optional<R>> onEnd) {
        ClientSocket.Sent sent =
                new ClientSocket.Sent(request, timeoutMillis, response -> onEnd.accept(response.map(type::cast)));
        if (socket != null) {
            socket.send(sent);
            return;
        }
        unsent.add(sent);
        if (!cluster.deployment().advertises()) {
            connect(cluster.gateway(), 0);
        } else if (unsent.size() == 1) {
            lookup.find(this::connect);
        }
    }

    private void connect(SimulatedGateway gateway, int brokerId) {
        socket = new ClientSocket(cluster, gateway, brokerId, connectNotBefore, this::onClosing);
        if (software != ClientSoftware.JAVA) {
            socket.introduceAs(software);
        }
        socket.delayResponses(responseDelayMillis);
        unsent.forEach(socket::send);
        unsent.clear();
    }

    private void onClosing(ClientSocket closing) {
        socket = null;
        if (backOffMillis > 0) {
            // No gateway can tell how long the network has held a request (ADR 20).
            closing.toGateway().dropHeld();
        }
        if (closing.awaitsResponse() && !cluster.deployment().hasDefaultTimeouts()) {
            connectNotBefore = time.now() + backOffMillis;
        }
    }

    /** The request is held up before its gateway, and the client goes on through another connection. */
    void sendLateAndGiveUp(ApiMessage request) {
        if (socket != null) {
            socket.toGateway().stall(time.pick(MAX_LATENESS_MILLIS));
            send(request, ApiMessage.class, response -> {});
            disconnect();
        }
    }

    /** Pauses the gateway that it is connected to, so that the next request waits there. */
    void pauseGateway(long millis) {
        if (socket != null) {
            socket.gateway().pause(millis);
        }
    }

    /** Applies to the next connection. */
    void introduceAs(ClientSoftware named) {
        software = named;
    }

    /** From now on, the coordinator's responses take this much longer on their way back. */
    void delayResponses(long millis) {
        responseDelayMillis = millis;
        if (socket != null) {
            socket.delayResponses(millis);
        }
    }

    void disconnect() {
        if (socket != null) {
            socket.close();
        }
    }
}
