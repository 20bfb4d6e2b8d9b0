package io.muster.gateway.kafka.api.proxy;

import static io.muster.gateway.kafka.api.proxy.StuckClients.Remedy.ALIAS;
import static io.muster.gateway.kafka.api.proxy.StuckClients.Remedy.NONE;
import static io.muster.gateway.kafka.api.proxy.StuckClients.Remedy.REFUSAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.kafka.CachedCoordinators;
import io.muster.gateway.kafka.CoordinatorAlias;
import io.muster.gateway.kafka.api.proxy.StuckClients.Lookup;
import io.muster.gateway.kafka.api.proxy.StuckClients.Remedy;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.LostGateways;
import io.muster.session.GatewayPresence;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gateway {@code c} is lost at the time 0. The member and the producer without a prefix are franz-go. */
class StuckClientsTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final BrokerAddress ANSWER = new BrokerAddress("b", 9092);
    private static final Lookup LIBRDKAFKA_MEMBER = lookup(ClientSoftware.LIBRDKAFKA, true, ANSWER);
    private static final Lookup LIBRDKAFKA_PRODUCER = lookup(ClientSoftware.LIBRDKAFKA, false, ANSWER);
    private static final Lookup MEMBER = lookup(ClientSoftware.FRANZ_GO, true, ANSWER);
    private static final Lookup PRODUCER = lookup(ClientSoftware.FRANZ_GO, false, ANSWER);

    private final LostGateways lost = new LostGateways();
    private final StuckClients stuck = new StuckClients(lost);
    private final CachedCoordinators connection = openedAt(-1);

    @BeforeEach
    void loseAGateway() {
        lost.onLive(gateways("a", "b", "c"), nanos(-HOUR));
        lost.onLive(gateways("a", "b"), 0);
    }

    @Test
    void clientThatFollowsTheAnswer_isNeverDelayed() {
        assertThat(ask(MEMBER, connection, 10, 110, 310, 700)).containsOnly(NONE);
        assertThat(ask(PRODUCER, connection, 10, 110, 310, 700)).containsOnly(NONE);
    }

    @Test
    void clientThatAsksSeldom_orGetsANewAnswer_isNotStuck() {
        assertThat(ask(MEMBER, connection, 10, 70_000)).containsOnly(NONE);
        assertThat(ask(lookup(ClientSoftware.FRANZ_GO, true, new BrokerAddress("a", 9093)), connection, 71_000))
                .containsOnly(NONE);
    }

    @Test
    void librdkafkaMembersThatLookAlike_areRefusedOnceEach() {
        assertThat(ask(LIBRDKAFKA_MEMBER, connection, 10, 20, 1_500)).containsExactly(REFUSAL, NONE, NONE);
        assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(-1), 1_501, 3_000)).containsExactly(REFUSAL, NONE);
    }

    @Test
    void librdkafkaMemberOnANewConnection_isRefusedOnlyIfItKeepsAsking() {
        assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(5), 10, 20, 1_000, 2_000))
                .containsExactly(NONE, NONE, REFUSAL, NONE);
    }

    /** It asks its bootstrap server, and then a broker while its first JoinGroup is in flight. */
    @Test
    void newLibrdkafkaMember_isNotRefused_forTheRequestsOfOneThatLooksAlike() {
        // Given
        assertThat(ask(LIBRDKAFKA_MEMBER, connection, 10, 1_000)).containsExactly(REFUSAL, NONE);

        // Then
        for (long start = 7_000; start < 30_000; start += 7_000) {
            assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(start), start + 10)).containsExactly(NONE);
            assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(start + 20), start + 50)).containsExactly(NONE);
        }
    }

    @Test
    void librdkafkaMemberOnANewConnection_mayCheckASlowAnswerOnce() {
        assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(5), 1_000, 2_000, 3_000)).containsExactly(NONE, NONE, REFUSAL);
    }

    @Test
    void librdkafkaMemberOnANewConnection_behindAHungGateway_isRefusedAtItsSecondRequest() {
        assertThat(ask(LIBRDKAFKA_MEMBER, openedAt(5), 10, 10_000)).containsExactly(NONE, REFUSAL);
    }

    @Test
    void librdkafkaMember_isRefusedAgain_onlyIfItStaysStuck() {
        assertThat(ask(LIBRDKAFKA_MEMBER, connection, 10, 1_000, 5_000, 6_000, 6_500, 600_000))
                .containsExactly(REFUSAL, NONE, NONE, REFUSAL, NONE, NONE);
    }

    @Test
    void librdkafkaProducer_getsAnAliasAtOnce_andAgainIfItStaysStuck() {
        assertThat(ask(LIBRDKAFKA_PRODUCER, connection, 500, 1_000, 1_500, 5_000, 11_000, 11_500))
                .containsExactly(ALIAS, NONE, NONE, NONE, ALIAS, NONE);
    }

    @Test
    void librdkafkaProducerOnANewConnection_getsAnAliasOnlyIfItKeepsAsking() {
        assertThat(ask(LIBRDKAFKA_PRODUCER, openedAt(100), 200, 700, 2_000)).containsExactly(NONE, NONE, ALIAS);
    }

    @Test
    void clientWithOutdatedMetadata_getsAnAlias_andThenTheTruthOnAnyConnection() {
        // Given
        connection.onMetadata(nanos(-1));

        // Then
        assertThat(ask(MEMBER, connection, 10, 1_000)).containsExactly(NONE, ALIAS);
        assertThat(ask(MEMBER, openedAt(-1), 6_000)).containsExactly(NONE);
    }

    @Test
    void anyOtherClientThatPolls_alwaysGetsTheTruth() {
        for (ClientSoftware software : List.of(ClientSoftware.JAVA, ClientSoftware.OTHER)) {
            assertThat(ask(lookup(software, true, ANSWER), connection, 10, 1_000, 30_000))
                    .containsOnly(NONE);
            assertThat(ask(lookup(software, false, ANSWER), connection, 10, 1_000, 30_000))
                    .containsOnly(NONE);
        }
    }

    @Test
    void alias_isListedForAWhile() {
        connection.onAlias(new CoordinatorAlias(ANSWER), nanos(1_000));

        assertThat(connection.listedAlias(nanos(6_000))).contains(new CoordinatorAlias(ANSWER));
        assertThat(connection.listedAlias(nanos(31_000))).isEmpty();
    }

    @Test
    void clientWithPresentMetadata_isRefusedOncePerLoss() {
        // Given
        connection.onMetadata(nanos(5));
        assertThat(ask(MEMBER, connection, 10, 1_000, 2_000)).containsExactly(NONE, REFUSAL, NONE);

        // When
        lost.onLive(gateways("b"), nanos(3_000));
        connection.onMetadata(nanos(3_005));

        // Then
        assertThat(ask(MEMBER, connection, 4_000, 5_000)).containsExactly(REFUSAL, NONE);
    }

    @Test
    void gatewayThatIsBack_endsAllRemedies() {
        lost.onLive(gateways("a", "b", "c"), nanos(5));

        assertThat(ask(LIBRDKAFKA_PRODUCER, connection, 10, 1_000)).containsOnly(NONE);
    }

    @Test
    void gatewayThatHasJustStarted_suspectsALoss_onlyIfLibrdkafkaKeepsAskingOnOneConnection() {
        // Given
        LostGateways none = new LostGateways();
        none.onLive(gateways("a", "b"), 0);
        StuckClients started = new StuckClients(none);

        // Then
        assertThat(ask(started, MEMBER, openedAt(5), 10, 1_000, 9_000)).containsOnly(NONE);
        for (long start = 10_000; start < 40_000; start += 8_000) {
            assertThat(ask(started, LIBRDKAFKA_MEMBER, openedAt(-1), start, start + 1_000))
                    .containsOnly(NONE);
            assertThat(ask(started, LIBRDKAFKA_PRODUCER, openedAt(-1), start, start + 1_000))
                    .containsOnly(NONE);
        }
        assertThat(ask(started, LIBRDKAFKA_MEMBER, openedAt(5), 50_000, 51_000, 55_000, 56_000))
                .containsExactly(NONE, NONE, REFUSAL, NONE);
        assertThat(ask(started, LIBRDKAFKA_PRODUCER, openedAt(5), 50_000, 51_000, 55_000, 56_000))
                .containsExactly(NONE, NONE, ALIAS, NONE);
        assertThat(ask(started, LIBRDKAFKA_MEMBER, openedAt(5), 121_000, 130_000))
                .containsOnly(NONE);
    }

    @Test
    void floodOfKeys_pushesOutTheOldest() {
        // Given
        assertThat(ask(MEMBER, connection, 10)).containsExactly(NONE);

        // When
        for (int i = 0; i < 60_000; i++) {
            stuck.remedy(new Lookup(MEMBER.client(), MEMBER.software(), true, "" + i, ANSWER), connection, nanos(20));
        }

        // Then
        assertThat(ask(MEMBER, connection, 1_000)).containsExactly(NONE);
    }

    private List<Remedy> ask(Lookup lookup, CachedCoordinators on, long... atMillis) {
        return ask(stuck, lookup, on, atMillis);
    }

    private static List<Remedy> ask(StuckClients gateway, Lookup lookup, CachedCoordinators on, long... atMillis) {
        return LongStream.of(atMillis)
                .mapToObj(millis -> gateway.remedy(lookup, on, nanos(millis)))
                .toList();
    }

    private static Lookup lookup(ClientSoftware software, boolean ofGroup, BrokerAddress answer) {
        return new Lookup(new ClientInfo("client", "/127.0.0.1"), software, ofGroup, "key", answer);
    }

    private static CachedCoordinators openedAt(long millis) {
        return new CachedCoordinators(nanos(millis));
    }

    private static List<GatewayPresence> gateways(String... hosts) {
        return Stream.of(hosts)
                .map(host -> new GatewayPresence(host, 9092, Set.of(0), false))
                .toList();
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
