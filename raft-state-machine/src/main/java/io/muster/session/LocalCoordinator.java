package io.muster.session;

/** Lets a gateway call the node in its own process directly, without gRPC. */
public record LocalCoordinator(ConnectedGateways gateways, LocalShards shards, NodeIdentity node) {
    /** Connects the gateway, and sends it the current state before returning. */
    public CoordinatorSession connect(ConnectedGateway gateway) {
        return CoordinatorSession.open(gateway, gateways, shards);
    }
}
