package io.muster.gateway.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.gateway.message.ClientSoftware;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeartbeatDeliveriesTest {
    private final HeartbeatDeliveries deliveries = new HeartbeatDeliveries();
    private ClientSoftware software = ClientSoftware.JAVA;
    private long nowMillis;

    @ParameterizedTest
    @CsvSource({
        "JAVA,100",
        "FRANZ_GO,100",
        "OLD_JAVA,0",
        "OLD_FRANZ_GO,0",
        "LIBRDKAFKA,0",
        "MAYBE_LIBRDKAFKA,0",
        "OTHER,0"
    })
    void onlyClientVersionsThatAreKnownToBeSafe_getShortIntervals(ClientSoftware client, int minMillis) {
        software = client;
        join(5_000);

        assertThat(after(5_000, 1).minIntervalMillis()).isEqualTo(minMillis);
    }

    @Test
    void lateHeartbeat_pausesShortIntervals_unlessItFollowsAJoin() {
        join(500);
        assertThat(after(3_000, 1).minIntervalMillis()).isEqualTo(Delivery.SHORTEST);

        assertThat(after(1_500, 1).minIntervalMillis()).isEqualTo(Delivery.PROMPT);

        deliveries.onInterval(5_000);
        assertThat(series(5, 5_000)).containsOnly(Delivery.PROMPT);
        assertThat(after(5_000, 1).minIntervalMillis()).isEqualTo(Delivery.SHORTEST);
    }

    @Test
    void heartbeats_thatAreAllALittleLate_pauseShortIntervals() {
        join(500);

        assertThat(series(100, 700)).containsOnly(Delivery.SHORTEST);
        assertThat(series(10, 900)).startsWith(Delivery.SHORTEST).endsWith(Delivery.PROMPT);
    }

    @Test
    void rareDelays_areForgiven() {
        join(500);

        for (int i = 0; i < 10; i++) {
            assertThat(series(30, 500)).containsOnly(Delivery.SHORTEST);
            assertThat(after(1_200, 1).minIntervalMillis()).isEqualTo(Delivery.SHORTEST);
        }
    }

    @Test
    void rejoin_isNotLate() {
        join(500);
        series(2, 500);

        assertThat(after(60_000, 0).minIntervalMillis()).isEqualTo(Delivery.SHORTEST);
    }

    @Test
    void librdkafka_onANewConnection_mayHaveMissedItsLastAnswer() {
        software = ClientSoftware.LIBRDKAFKA;

        assertThat(after(0, 7).repeated()).isTrue();
        assertThat(after(1_000, 7).repeated()).as("after an error").isTrue();
        deliveries.onInterval(5_000);
        assertThat(after(5_000, 7).repeated()).isFalse();
    }

    @Test
    void librdkafka_withALowConfiguredInterval_isNotHeld() {
        software = ClientSoftware.LIBRDKAFKA;
        join(1_000);

        assertThat(after(1_000, 1).minIntervalMillis()).isEqualTo(Delivery.PROMPT);
    }

    @Test
    void librdkafka_thatMayHaveTimedOut_isNotHeldForAWhile() {
        software = ClientSoftware.LIBRDKAFKA;
        after(0, 7);
        deliveries.onInterval(5_000);

        assertThat(series(5, 5_000)).containsOnly(Delivery.PROMPT);
        assertThat(after(5_000, 7).minIntervalMillis()).isZero();
    }

    @Test
    void javaClient_onANewConnection_saysItselfWhatItOwns() {
        assertThat(after(0, 7).repeated()).isFalse();
    }

    private void join(int intervalMillis) {
        after(0, 0);
        deliveries.onInterval(intervalMillis);
    }

    private List<Integer> series(int count, int gapMillis) {
        return IntStream.range(0, count)
                .mapToObj(number -> after(gapMillis, 1).minIntervalMillis())
                .toList();
    }

    private Delivery after(int millis, int epoch) {
        nowMillis += millis;
        return deliveries.next(software, epoch, Duration.ofMillis(nowMillis).toNanos());
    }
}
