package io.muster.gateway.upstream;

import io.muster.gateway.message.PinnedVersions;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;

/** The latest ApiVersions response of each upstream broker. Thread-safe. */
public final class UpstreamVersions {
    private final Map<Integer, ApiVersionsResponseData> byBroker = new ConcurrentHashMap<>();

    /** Keeps a copy of the answer if it is new. Every new client connection brings one, and copying it is slow. */
    public void learn(int brokerId, ApiVersionsResponseData answer) {
        if (!answer.equals(byBroker.get(brokerId))) {
            byBroker.put(brokerId, answer.duplicate());
        }
    }

    /** Whether no broker has answered yet. */
    public boolean isEmpty() {
        return byBroker.isEmpty();
    }

    /** The broker's last answer, as a copy; another broker's if it never gave one. */
    public Optional<ApiVersionsResponseData> of(int brokerId) {
        return find(brokerId).map(ApiVersionsResponseData::duplicate);
    }

    /** The newest version the broker has, -1 if it does not have the API; the newest of all if nothing is known yet. */
    public short max(int brokerId, ApiKeys api) {
        Optional<ApiVersionsResponseData> answer = find(brokerId);
        if (answer.isEmpty()) {
            return PinnedVersions.latest(api);
        }
        ApiVersion range = answer.get().apiKeys().find(api.id);
        return range == null ? -1 : (short) Math.min(range.maxVersion(), PinnedVersions.latest(api));
    }

    /** The oldest version the broker has; the oldest that Muster can read if that is not known. */
    public short min(int brokerId, ApiKeys api) {
        return find(brokerId)
                .map(answer -> answer.apiKeys().find(api.id))
                .map(ApiVersion::minVersion)
                .orElse(api.oldestVersion());
    }

    private Optional<ApiVersionsResponseData> find(int brokerId) {
        ApiVersionsResponseData own = byBroker.get(brokerId);
        return own != null ? Optional.of(own) : byBroker.values().stream().findFirst();
    }
}
