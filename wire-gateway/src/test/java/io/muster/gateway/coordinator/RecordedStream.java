package io.muster.gateway.coordinator;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.rpc.proto.Wire;
import io.muster.session.ShardLeadership;
import io.muster.support.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A gateway's stream to one node, which records the requests and never answers. Runs on the test's thread, in virtual time. */
final class RecordedStream extends ClientCallStreamObserver<Wire.GatewayFrame>
        implements NodeTransport, Timers, NodeStream.Lifecycle {
    /** The requests of each frame that had some. */
    final List<List<Wire.Request>> frames = new ArrayList<>();

    private NodeStream stream;
    private NodeSession.Listener listener;
    private long nowMillis;

    /** The node welcomes the gateway, and leads. */
    void lead() {
        listener.onOpened(100);
        listener.leadership(new ShardLeadership(0, 1, "one", true));
    }

    void pass(long millis) {
        nowMillis += millis;
    }

    @Override
    public void connect(NodeSession.Events events) {
        NodeSession.Events recorded = (session, thread) -> {
            listener = events.listenTo(session, thread);
            return listener;
        };
        stream = new NodeStream("one", recorded, this, Runnable::run, Runnable::run);
        stream.beforeStart(this);
    }

    @Override
    public void onNext(Wire.GatewayFrame frame) {
        if (frame.getRequests().getRequestsCount() > 0) {
            frames.add(frame.getRequests().getRequestsList());
        }
    }

    @Override
    public Future<?> after(long delayMillis, Runnable task) {
        if (delayMillis == 0) {
            task.run();
        }
        return new CompletableFuture<>();
    }

    @Override
    public Future<?> every(long periodMillis, Runnable task) {
        return new CompletableFuture<>();
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    @Override
    public Timers timers() {
        return this;
    }

    @Override
    public List<NodeSession> sessions() {
        return List.of(stream);
    }

    @Override
    public KnownNodes nodes() {
        return KnownNodes.of(NodeDirectory.NONE);
    }

    @Override
    public boolean onWelcome(NodeStream welcomed, Wire.Welcome welcome) {
        return true;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onEnd(NodeStream ended, Status status) {}

    @Override
    public void close() {}

    @Override
    public void cancel(String message, Throwable cause) {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void request(int count) {}

    @Override
    public void setMessageCompression(boolean enable) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
}
