package io.muster.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.muster.rpc.proto.Wire;
import io.muster.session.ConnectedGateway;
import io.muster.session.ConnectedGateways;
import io.muster.session.LocalShards;
import io.muster.session.OneShard;
import java.util.ArrayList;
import java.util.List;

/** The end of a stream to a gateway that keeps what is sent, and says whether the gateway keeps up. */
public final class RecordedFrames extends ServerCallStreamObserver<Wire.NodeFrame> {
    public final List<Wire.NodeFrame> frames = new ArrayList<>();
    public boolean ready = true;

    /** A gateway whose frames are recorded here, and that has sent these. */
    public ConnectedGateway gateway(ConnectedGateways gateways, LocalShards shards, Wire.GatewayFrame... sent) {
        GatewayStream stream = new GatewayStream(this, gateways, shards, OneShard.NODE, Runnable::run);
        List.of(sent).forEach(stream::onNext);
        return stream;
    }

    /** Lets a gateway that {@link #gateway} has made send one more frame. */
    public static void receive(ConnectedGateway gateway, Wire.GatewayFrame frame) {
        ((GatewayStream) gateway).onNext(frame);
    }

    @Override
    public void onNext(Wire.NodeFrame frame) {
        frames.add(frame);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}

    @Override
    public void setOnCancelHandler(Runnable handler) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void disableAutoRequest() {}

    @Override
    public void request(int count) {}

    @Override
    public void setMessageCompression(boolean enable) {}
}
