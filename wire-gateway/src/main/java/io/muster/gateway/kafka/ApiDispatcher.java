package io.muster.gateway.kafka;

import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.PinnedVersions;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** Finds the API for a request. All APIs are registered before the first connection is served; any thread may then read it. */
public final class ApiDispatcher {
    private final Map<ApiKeys, Api> apis = new EnumMap<>(ApiKeys.class);

    /** @throws IllegalArgumentException if the key is taken, or has no entry in {@link PinnedVersions} */
    public void register(ApiKeys key, Api api) {
        if (!PinnedVersions.isPinned(key)) {
            throw new IllegalArgumentException(key + " needs an entry in PinnedVersions");
        }
        if (apis.putIfAbsent(key, api) != null) {
            throw new IllegalArgumentException(key + " is registered twice");
        }
    }

    /** Takes the APIs of another dispatcher, with their state, for all keys that are not registered here. */
    public void inherit(ApiDispatcher other) {
        other.apis.forEach(apis::putIfAbsent);
    }

    /** {@link Api#UNREAD} if none is registered. */
    public Api apiOf(KafkaRequest request) {
        return apis.getOrDefault(request.api(), Api.UNREAD);
    }

    public Set<ApiKeys> registered() {
        return Collections.unmodifiableSet(apis.keySet());
    }
}
