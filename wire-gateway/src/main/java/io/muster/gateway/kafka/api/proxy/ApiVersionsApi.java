package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.CoordinatorAlias;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.message.PinnedVersions;
import io.muster.gateway.upstream.UpstreamVersions;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * ApiVersions: forwards the request, limits the answer to the pinned versions, and adds Muster's own versions of the group APIs,
 * and in front of Kafka 3 their features.
 */
record ApiVersionsApi(UpstreamVersions versions) implements Api {
    /** Answered by Muster, whatever upstream has. */
    private static final Set<ApiKeys> ANSWERED = EnumSet.of(
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            ApiKeys.STREAMS_GROUP_DESCRIBE,
            ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
            ApiKeys.LIST_CONFIG_RESOURCES);

    /** Some clients choose their group protocol by these features. */
    private static final List<String> FEATURES = List.of("group.version", "streams.version");

    /** Kafka 4.0 brought this version, with the feature {@code group.version}. */
    private static final short FIRST_HEARTBEAT_OF_KAFKA_4 = 1;

    private static final short FEATURE_LEVEL = 1;

    /** Downgraded to a version that upstream supports, so clients may use all of Muster's versions. */
    private static final Set<ApiKeys> LOWERED = EnumSet.of(ApiKeys.LIST_GROUPS, ApiKeys.DESCRIBE_GROUPS);

    /** Their responses name brokers in every version, so a version that Muster cannot read must not pass. */
    private static final Set<ApiKeys> ALWAYS_READ = EnumSet.of(ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE);

    /** Later versions of Produce and Fetch name topics by id. Upstream would not know an id that Muster has made up. */
    private static final short LAST_RECORDS_BY_NAME = 12;

    /** Versions with a member epoch; the next ones name topics by id. */
    private static final short LAST_OFFSETS_BY_NAME = 9;

    /** From here on upstream adds partitions to transactions itself. */
    private static final short FIRST_THAT_ADDS_PARTITIONS = 5;

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        if (!PinnedVersions.isSupported(ApiKeys.API_VERSIONS, request.version())) {
            return Route.Answer.of(unsupported());
        }
        ApiVersionsRequestData asked = request.body(ApiVersionsRequestData.class);
        session.onSoftware(
                ClientSoftware.of(asked.clientSoftwareName(), asked.clientSoftwareVersion(), request.version()));
        if (CoordinatorAlias.mayBe(asked.nodeId())
                && session.upstream().maxVersion(ApiKeys.API_VERSIONS) >= request.version()) {
            return withoutAlias(asked, request.version(), session);
        }
        Route.Forward pass = Route.Forward.rewritten(body -> rewrite(body, request.version(), session.brokerId()));
        if (versions.isEmpty()) {
            return pass;
        }
        Supplier<ApiMessage> known =
                () -> shown(versions.of(session.brokerId()).orElseGet(ApiVersionsResponseData::new));
        // Its commits would fail one by one at the port of a broker that refuses connections (ADR 11).
        return session.software().has(ClientTrait.REPEATS_COMMITS)
                ? pass.orWhenSilent(() -> Optional.of(known.get()))
                : pass.orWhenUnreachable(known);
    }

    /** A broker that is asked for another id than its own makes the client bootstrap again (KIP-1242). */
    private Route withoutAlias(ApiVersionsRequestData asked, short version, ClientSession session) {
        return Route.Answer.of(session.upstream()
                .call(ApiKeys.API_VERSIONS, version, asked.duplicate().setNodeId(session.brokerId()))
                .thenApply(ApiVersionsResponseData.class::cast)
                .thenApply(answer -> answer.errorCode() == Errors.NONE.code() ? shown(answer) : answer));
    }

    /** Kafka answers any version with an error in version 0 that names this API only. */
    private ApiVersionsResponseData unsupported() {
        ApiVersionsResponseData answer = new ApiVersionsResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        answer.apiKeys().add(range(ApiKeys.API_VERSIONS));
        return answer;
    }

    private Optional<ApiMessage> rewrite(ByteBuffer body, short version, int brokerId) {
        if (body.getShort(body.position()) != Errors.NONE.code()) {
            return Optional.empty();
        }
        ApiVersionsResponseData answer =
                (ApiVersionsResponseData) KafkaFrames.readResponse(body, ApiKeys.API_VERSIONS, version);
        versions.learn(brokerId, answer);
        return Optional.of(shown(answer));
    }

    /** Upstream's answer as clients are to see it. */
    static ApiVersionsResponseData shown(ApiVersionsResponseData upstream) {
        ApiVersionCollection shown = new ApiVersionCollection(upstream.apiKeys().size() + ANSWERED.size());
        ApiVersion metadata = upstream.apiKeys().find(ApiKeys.METADATA.id);
        boolean namesById = metadata != null && metadata.maxVersion() >= MetadataApi.FIRST_WITH_LOOKUP_BY_ID;
        for (ApiVersion range : upstream.apiKeys()) {
            if (ApiKeys.hasId(range.apiKey()) && !ANSWERED.contains(ApiKeys.forId(range.apiKey()))) {
                ApiVersion both = intersection(range, ApiKeys.forId(range.apiKey()), namesById);
                if (both.minVersion() <= both.maxVersion()) {
                    shown.add(both);
                }
            }
        }
        ANSWERED.forEach(api -> shown.add(range(api)));
        addFeatures(upstream);
        return upstream.setApiKeys(shown);
    }

    /**
     * The levels of Kafka 4 are left alone, because operators read and change them through the gateway. A range does not start at 0,
     * which older Java clients cannot parse. Finalized levels count only with an epoch, and a broker without features has none.
     */
    private static void addFeatures(ApiVersionsResponseData upstream) {
        ApiVersion heartbeat = upstream.apiKeys().find(ApiKeys.CONSUMER_GROUP_HEARTBEAT.id);
        if (heartbeat != null && heartbeat.maxVersion() >= FIRST_HEARTBEAT_OF_KAFKA_4) {
            return;
        }
        for (String name : FEATURES) {
            if (upstream.supportedFeatures().find(name) == null
                    && upstream.finalizedFeatures().find(name) == null) {
                upstream.supportedFeatures()
                        .add(new SupportedFeatureKey()
                                .setName(name)
                                .setMinVersion(FEATURE_LEVEL)
                                .setMaxVersion(FEATURE_LEVEL));
                upstream.finalizedFeatures()
                        .add(new FinalizedFeatureKey()
                                .setName(name)
                                .setMinVersionLevel(FEATURE_LEVEL)
                                .setMaxVersionLevel(FEATURE_LEVEL));
            }
        }
        upstream.setFinalizedFeaturesEpoch(Math.max(0, upstream.finalizedFeaturesEpoch()));
    }

    private static ApiVersion intersection(ApiVersion upstream, ApiKeys api, boolean namesById) {
        short min = ALWAYS_READ.contains(api)
                ? (short) Math.max(upstream.minVersion(), api.oldestVersion())
                : upstream.minVersion();
        short max = (short) Math.min(upstream.maxVersion(), PinnedVersions.latest(api));
        if (LOWERED.contains(api) || (api == ApiKeys.METADATA && !namesById)) {
            max = PinnedVersions.latest(api);
        } else if ((api == ApiKeys.PRODUCE || api == ApiKeys.FETCH) && !namesById) {
            max = (short) Math.min(max, LAST_RECORDS_BY_NAME);
        } else if (api == ApiKeys.OFFSET_COMMIT || api == ApiKeys.OFFSET_FETCH) {
            max = namesById ? PinnedVersions.latest(api) : (short) Math.max(max, LAST_OFFSETS_BY_NAME);
        } else if (api == ApiKeys.TXN_OFFSET_COMMIT && namesById && max >= FIRST_THAT_ADDS_PARTITIONS) {
            max = PinnedVersions.latest(api);
        }
        return new ApiVersion().setApiKey(api.id).setMinVersion(min).setMaxVersion(max);
    }

    private static ApiVersion range(ApiKeys api) {
        return new ApiVersion()
                .setApiKey(api.id)
                .setMinVersion(api.oldestVersion())
                .setMaxVersion(PinnedVersions.latest(api));
    }
}
