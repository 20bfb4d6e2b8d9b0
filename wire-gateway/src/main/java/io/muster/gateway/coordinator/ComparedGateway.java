package io.muster.gateway.coordinator;

import io.muster.rpc.proto.Wire;

/** A gateway that compares what it can serve with what the others can (ADR 27). */
public interface ComparedGateway {
    /** Called every 500 ms, by one thread. Must not block. */
    Wire.ReachReport compare(NodeAnswers answers);

    /**
     * What the nodes have told this gateway lately.
     *
     * @param gatewayId unique to this gateway's process
     * @param leaders whether the leader of every shard answers
     * @param nodes how many nodes the cluster has
     * @param answering how many of them answer, the one of this process included
     * @param others what the other gateways of its pool can serve
     */
    record NodeAnswers(String gatewayId, boolean leaders, int nodes, int answering, Wire.Reach others) {
        public boolean hasMajority() {
            return answering > nodes / 2;
        }
    }
}
