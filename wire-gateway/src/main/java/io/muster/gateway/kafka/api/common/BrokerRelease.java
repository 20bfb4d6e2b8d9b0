package io.muster.gateway.kafka.api.common;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Tells Kafka 4 from older brokers by their API versions. */
public final class BrokerRelease {
    /** Kafka 4.0 brought this version together with group configs and consumer groups. No version of the config APIs shows them. */
    public static final short DESCRIBE_GROUPS_OF_KAFKA_4 = 6;

    private BrokerRelease() {}

    public static boolean isKafka4OrLater(ClientUpstream upstream) {
        return upstream.maxVersion(ApiKeys.DESCRIBE_GROUPS) >= DESCRIBE_GROUPS_OF_KAFKA_4;
    }
}
