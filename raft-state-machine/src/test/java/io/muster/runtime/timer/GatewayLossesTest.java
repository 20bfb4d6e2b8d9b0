package io.muster.runtime.timer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions of 45 s, and a gateway that was lost at 100 s. */
final class GatewayLossesTest {
    private final GatewayLosses losses = new GatewayLosses();
    private final TimerQueue timers = new TimerQueue(losses);

    @ParameterizedTest
    @CsvSource({"80, 125", "96, 240", "103, 240", "115, 160"})
    void session_isExtended_onlyIfItsLastHeartbeatWasNearTheLoss(int heartbeatSecond, int endSecond) {
        losses.add(100_000, 105_000);

        assertThat(endOfSessionFrom(heartbeatSecond, true)).isEqualTo(endSecond);
    }

    @Test
    void session_isExtendedOnce_howeverManyGatewaysAreLost() {
        IntStream.range(10, 40).forEach(i -> losses.add(i * 10_000L, i * 10_000L + 5_000));

        assertThat(endOfSessionFrom(100, true)).isEqualTo(250);
    }

    @ParameterizedTest
    @CsvSource({"102, 240", "130, 240", "220, 265"})
    void session_thatALaterLeaderStarts_endsNoSooner(int loadSecond, int endSecond) {
        losses.add(100_000, 105_000);

        assertThat(endOfSessionFrom(loadSecond, false)).isEqualTo(endSecond);
    }

    @ParameterizedTest
    @CsvSource({"g, 0", "another, 1"})
    void session_outlastsAHoldOfItsGroup_andEndsAfterIt(String held, int endedMeanwhile) {
        timers.arm(TimerId.session("g", "m"), 0, 45_000, 1);

        losses.hold(held::equals);
        assertThat(sessionsEndingBetween(0, 600)).isEqualTo(endedMeanwhile);

        losses.hold(groupId -> false);
        assertThat(sessionsEndingBetween(600, 630)).isZero();
        assertThat(sessionsEndingBetween(630, 646)).isEqualTo(1 - endedMeanwhile);
    }

    @ParameterizedTest
    @CsvSource({"g, 65", "another, 45"})
    void session_beginsAnew_whenThoseOfItsGroupAreRenewed(String renewed, int endSecond) {
        timers.arm(TimerId.session("g", "m"), 0, 45_000, 1);
        assertThat(sessionsEndingBetween(0, 20)).isZero();

        timers.renewSessions(renewed, 20_000);

        assertThat(sessionsEndingBetween(20, endSecond)).isZero();
        assertThat(sessionsEndingBetween(endSecond, endSecond + 1)).isOne();
    }

    private long sessionsEndingBetween(int firstSecond, int endSecond) {
        return IntStream.range(firstSecond, endSecond)
                .boxed()
                .flatMap(now -> timers.takeDue(now * 1_000L, groupId -> false).stream())
                .filter(due -> due.leftMillis() == 0)
                .count();
    }

    private int endOfSessionFrom(int second, boolean byHeartbeat) {
        timers.arm(TimerId.session("g", "m"), second * 1_000L, 45_000, 1);
        if (byHeartbeat) {
            timers.find(TimerId.session("g", "m")).orElseThrow().recordHeartbeat(second * 1_000L);
        }
        return IntStream.range(second, 1_000)
                .filter(now ->
                        timers.takeDue(now * 1_000L, groupId -> false).stream().anyMatch(due -> due.leftMillis() == 0))
                .findFirst()
                .orElseThrow();
    }
}
