package io.muster.session;

/** Lets a gateway call the node in its own process directly, without gRPC. */
public record LocalCoordinator(ConnectedGateways gateways, LocalShards shards, NodeIdentity node) {}
