package io.muster.gateway.kafka.api.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.api.ApiRegistry;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.PinnedVersions;
import io.muster.gateway.upstream.UpstreamVersions;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class ApiVersionsApiTest {
    @Test
    void everyApiOfTheGateway_isPinnedToAVersionThatKafkaClientsHas() {
        // Given
        ApiDispatcher apis = ApiRegistry.all(
                new NoGroups(),
                new LiveBrokers(OpenSession.brokers(0), broker -> false),
                new UpstreamVersions(),
                CompletableFuture::new,
                partitions -> new CompletableFuture<>(),
                (groupId, partitions) -> new CompletableFuture<>(),
                request -> new CompletableFuture<>(),
                (groupIds, brokerId) -> CompletableFuture.completedFuture(Set.of()),
                CoordinatorConfig.defaults("blue"));

        // Then
        assertThat(apis.registered()).allMatch(api -> api.isVersionSupported(PinnedVersions.latest(api)));
    }

    @Test
    void api_withoutAPinnedVersion_orRegisteredTwice_isRefused() {
        ApiDispatcher apis = new ApiDispatcher();
        apis.register(ApiKeys.FETCH, Api.UNREAD);

        assertThatThrownBy(() -> apis.register(ApiKeys.FETCH, Api.UNREAD)).hasMessageContaining("twice");
        assertThatThrownBy(() -> apis.register(ApiKeys.VOTE, Api.UNREAD)).hasMessageContaining("PinnedVersions");
    }

    @Test
    void brokerWithoutFeatures_isShownWithThoseOfTheNewProtocols_andAnEpoch() {
        // When
        ApiVersionsResponseData shown = ApiVersionsApi.shown(new ApiVersionsResponseData());

        // Then
        assertThat(shown.finalizedFeaturesEpoch()).isZero();
        assertThat(shown.finalizedFeatures())
                .map(feature -> feature.name() + "=" + feature.maxVersionLevel())
                .containsExactly("group.version=1", "streams.version=1");
        assertThat(shown.supportedFeatures()).hasSize(2).allMatch(feature -> feature.minVersion() == 1);
    }

    @Test
    void kafka4WithTheNewProtocolsOff_isShownWithItsOwnFeatures() {
        // Given
        ApiVersionsResponseData kafka4 = new ApiVersionsResponseData();
        kafka4.apiKeys()
                .add(new ApiVersion()
                        .setApiKey(ApiKeys.CONSUMER_GROUP_HEARTBEAT.id)
                        .setMaxVersion((short) 1));

        // Then
        assertThat(ApiVersionsApi.shown(kafka4).finalizedFeatures()).isEmpty();
    }

    @Test
    void brokerOfALaterRelease_isShownWithThePinnedVersions() {
        // Given
        ApiVersionsResponseData later = new ApiVersionsResponseData();
        Stream.of(ApiKeys.values())
                .forEach(api ->
                        later.apiKeys().add(new ApiVersion().setApiKey(api.id).setMaxVersion((short) 99)));

        // When
        ApiVersionsResponseData shown = ApiVersionsApi.shown(later);

        // Then
        assertThat(Stream.of(ApiKeys.values()).filter(PinnedVersions::isPinned))
                .allMatch(api -> shown.apiKeys().find(api.id).maxVersion() == PinnedVersions.latest(api));
        assertThat(shown.apiKeys().find(ApiKeys.CONSUMER_GROUP_HEARTBEAT.id).maxVersion())
                .isOne();
        assertThat(shown.apiKeys().find(ApiKeys.STREAMS_GROUP_HEARTBEAT.id).maxVersion())
                .isOne();
    }
}
