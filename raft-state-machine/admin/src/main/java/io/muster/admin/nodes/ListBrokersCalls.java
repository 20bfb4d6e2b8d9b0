package io.muster.admin.nodes;

import static io.muster.admin.call.CallThreads.await;

import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.UpstreamErrors;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ListBrokersResponse;
import io.muster.session.BrokerListing;
import io.muster.support.Futures;
import java.util.Optional;

/**
 * Answers ListBrokers. The node that was called asks the brokers, so this needs no quorum.
 *
 * @param listing empty if this node knows no brokers
 */
public record ListBrokersCalls(Optional<BrokerListing> listing) {
    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getListBrokersMethod(), request -> list());
    }

    ListBrokersResponse list() {
        BrokerListing brokers = listing.orElseThrow(UpstreamErrors::noUpstream);
        try {
            return encode(await(brokers.read()));
        } catch (RuntimeException e) {
            throw AdminErrors.refusal(
                    UpstreamErrors.UPSTREAM_FAILED,
                    "no broker answers: " + Futures.unwrap(e).getMessage());
        }
    }

    private static ListBrokersResponse encode(BrokerListing.Brokers upstream) {
        ListBrokersResponse.Builder response = ListBrokersResponse.newBuilder().setClusterId(upstream.clusterId());
        upstream.brokers()
                .forEach(broker -> response.addBrokersBuilder()
                        .setId(broker.id())
                        .setAddress(broker.address())
                        .setRack(broker.rack())
                        .setLive(broker.live()));
        return response.build();
    }
}
