package io.muster.gateway.message;

import static java.util.Map.entry;

import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The newest version of each API that the gateway reads, answers or rewrites. A newer kafka-clients can encode later versions, but it
 * does not teach Muster what they mean. Raise an entry when the API's class handles the new version.
 */
public final class PinnedVersions {
    private static final Map<ApiKeys, Integer> LATEST = new EnumMap<>(Map.ofEntries(
            entry(ApiKeys.PRODUCE, 13),
            entry(ApiKeys.FETCH, 18),
            entry(ApiKeys.LIST_OFFSETS, 11),
            entry(ApiKeys.METADATA, 13),
            entry(ApiKeys.OFFSET_COMMIT, 10),
            entry(ApiKeys.OFFSET_FETCH, 10),
            entry(ApiKeys.FIND_COORDINATOR, 6),
            entry(ApiKeys.JOIN_GROUP, 9),
            entry(ApiKeys.HEARTBEAT, 4),
            entry(ApiKeys.LEAVE_GROUP, 5),
            entry(ApiKeys.SYNC_GROUP, 5),
            entry(ApiKeys.DESCRIBE_GROUPS, 6),
            entry(ApiKeys.LIST_GROUPS, 5),
            entry(ApiKeys.SASL_HANDSHAKE, 1),
            entry(ApiKeys.API_VERSIONS, 5),
            entry(ApiKeys.CREATE_TOPICS, 7),
            entry(ApiKeys.DELETE_TOPICS, 6),
            entry(ApiKeys.INIT_PRODUCER_ID, 6),
            entry(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 4),
            entry(ApiKeys.ADD_PARTITIONS_TO_TXN, 5),
            entry(ApiKeys.ADD_OFFSETS_TO_TXN, 4),
            entry(ApiKeys.END_TXN, 5),
            entry(ApiKeys.TXN_OFFSET_COMMIT, 6),
            entry(ApiKeys.DESCRIBE_CONFIGS, 4),
            entry(ApiKeys.ALTER_CONFIGS, 2),
            entry(ApiKeys.SASL_AUTHENTICATE, 2),
            entry(ApiKeys.CREATE_PARTITIONS, 3),
            entry(ApiKeys.DELETE_GROUPS, 3),
            entry(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1),
            entry(ApiKeys.OFFSET_DELETE, 0),
            entry(ApiKeys.DESCRIBE_CLUSTER, 2),
            entry(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1),
            entry(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1),
            entry(ApiKeys.LIST_CONFIG_RESOURCES, 1),
            entry(ApiKeys.SHARE_GROUP_HEARTBEAT, 1),
            entry(ApiKeys.SHARE_GROUP_DESCRIBE, 1),
            entry(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0),
            entry(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0),
            entry(ApiKeys.SHARE_FETCH, 2),
            entry(ApiKeys.SHARE_ACKNOWLEDGE, 2),
            entry(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1),
            entry(ApiKeys.STREAMS_GROUP_DESCRIBE, 1),
            entry(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0)));

    private PinnedVersions() {}

    public static boolean isPinned(ApiKeys api) {
        return LATEST.containsKey(api);
    }

    /** The newest version that the gateway accepts. For an API that passes unread, that is the newest whose header it can read. */
    public static short latest(ApiKeys api) {
        Integer pinned = LATEST.get(api);
        return pinned == null ? api.latestVersion() : pinned.shortValue();
    }

    /** Whether the gateway can decode this version and knows what it means. */
    public static boolean isSupported(ApiKeys api, short version) {
        return version >= api.oldestVersion() && version <= latest(api);
    }
}
