package io.muster.cluster.simulation.gateway;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.muster.cluster.simulation.LeaseFaults;
import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.Pipe;
import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.cluster.simulation.node.SimulatedNode;
import io.muster.rpc.proto.Wire;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The gRPC call between a gateway and a node. Both of its ends are the product's. */
final class SimulatedStream {
    private final StreamObserver<Wire.NodeFrame> gatewayEnd;
    private final LeaseFaults faults;
    private final Pipe toNode;
    private final Pipe toGateway;
    private final Optional<StreamObserver<Wire.GatewayFrame>> nodeEnd;
    private Runnable onCancel = () -> {};
    private boolean closedByNode;

    SimulatedStream(
            SimulatedCluster cluster,
            String gatewayHost,
            Executor gateway,
            ClientResponseObserver<Wire.GatewayFrame, Wire.NodeFrame> gatewayEnd,
            SimulatedNode node) {
        Optional<ShardProcess> process = node.process();
        this.faults = cluster.leaseFaults();
        this.gatewayEnd = gatewayEnd;
        this.toGateway = new Pipe(cluster, Links.node(node.id()), gatewayHost, gateway);
        this.toNode = new Pipe(
                cluster,
                gatewayHost,
                Links.node(node.id()),
                task -> process.ifPresent(running -> running.sessions().execute(task)));
        this.nodeEnd = process.map(running -> running.sessions().connect(new NodeSide(), this::reset));
        gatewayEnd.beforeStart(new GatewaySide());
        if (process.isEmpty()) {
            reset();
        }
    }

    void stall(long millis) {
        toNode.stall(millis);
        toGateway.stall(millis);
    }

    /** The gateway ends the call, or has died. */
    void cancel() {
        toNode.send(() -> onCancel.run());
    }

    private void reset() {
        toGateway.send(() -> gatewayEnd.onError(Status.UNAVAILABLE.asRuntimeException()));
    }

    private final class GatewaySide extends ClientCallStreamObserver<Wire.GatewayFrame> {
        @Override
        public void onNext(Wire.GatewayFrame frame) {
            faults.toNode(frame, this::send, new NodeSide()::onNext);
        }

        private void send(Wire.GatewayFrame frame) {
            nodeEnd.ifPresent(end -> toNode.send(() -> {
                if (!closedByNode) {
                    end.onNext(frame);
                }
            }));
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            SimulatedStream.this.cancel();
        }

        @Override
        public void onError(Throwable failure) {
            SimulatedStream.this.cancel();
        }

        @Override
        public void onCompleted() {
            SimulatedStream.this.cancel();
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}
    }

    private final class NodeSide extends ServerCallStreamObserver<Wire.NodeFrame> {
        @Override
        public void onNext(Wire.NodeFrame frame) {
            faults.toGateway(frame, sent -> toGateway.send(() -> gatewayEnd.onNext(sent)));
        }

        @Override
        public void onError(Throwable failure) {
            onCompleted();
        }

        @Override
        public void onCompleted() {
            closedByNode = true;
            reset();
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            onCancel = handler;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void request(int count) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void disableAutoInboundFlowControl() {}
    }
}
