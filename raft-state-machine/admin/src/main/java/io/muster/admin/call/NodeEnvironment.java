package io.muster.admin.call;

import io.muster.admin.health.SamplerSetup;
import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.security.Validity;
import io.muster.session.BrokerListing;
import io.muster.session.BrokerOffsets;
import io.muster.session.BrokerTopicSettings;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What only the whole process knows of a node.
 *
 * @param settings the configuration's keys that should be equal on all nodes, with the values in force; never a password
 * @param certificates those in use at the moment; must not block
 * @param facts gives further fields of the node's facts; must not block
 * @param offsets empty if the node knows no brokers
 * @param topicSettings empty if the node knows no brokers
 * @param brokers empty if the node knows none
 */
public record NodeEnvironment(
        Map<String, String> settings,
        Supplier<Map<Certificate.Kind, Validity>> certificates,
        Supplier<NodeFactsResponse> facts,
        Optional<BrokerOffsets> offsets,
        Optional<BrokerTopicSettings> topicSettings,
        Optional<BrokerListing> brokers,
        SamplerSetup sampler) {

    public NodeEnvironment {
        settings = SafeCopies.mapOf(settings);
    }
}
