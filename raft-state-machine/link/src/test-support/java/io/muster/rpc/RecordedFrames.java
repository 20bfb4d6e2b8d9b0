package io.muster.rpc;

import io.muster.rpc.proto.Wire;
import io.muster.session.ConnectedGateway;
import io.muster.session.ConnectedGateways;
import io.muster.session.LocalShards;
import io.muster.session.OneShard;
import java.util.List;

/** A node's end of its stream to a gateway. */
public final class RecordedFrames extends RecordedCall<Wire.NodeFrame> {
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
}
