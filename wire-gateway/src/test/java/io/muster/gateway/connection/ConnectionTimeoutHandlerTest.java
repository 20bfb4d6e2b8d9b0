package io.muster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.channel.ReadGate;
import io.muster.gateway.config.ConnectionLimits;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When connections end that do nothing. */
class ConnectionTimeoutHandlerTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final AtomicLong now = new AtomicLong();
    private final AtomicLong halfSince = new AtomicLong(-1);
    private final AtomicInteger checks = new AtomicInteger();
    private final AtomicBoolean awaitsUs = new AtomicBoolean();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    ConnectionTimeoutHandlerTest() {
        channel.freezeTime();
        channel.pipeline()
                .addLast(new ConnectionTimeoutHandler(
                        new ConnectionLimits.Timeouts(
                                Duration.ofSeconds(10),
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(60),
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(1)),
                        now::get,
                        this::halfNanos,
                        awaitsUs::get));
    }

    @Test
    void connectionWithoutAnyRequest_ends() {
        after(9);
        assertThat(channel.isOpen()).isTrue();
        after(1);
        assertThat(channel.isOpen()).isFalse();
        assertThat(CloseReason.of(channel).reason()).isEqualTo(CloseReason.FIRST_REQUEST_TIMEOUT);
    }

    @Test
    void halfRequest_ends() {
        // Given
        channel.writeInbound("request");
        after(30);
        halfSince.set(now.get() - 1);
        channel.pipeline().fireChannelReadComplete();

        // When, Then
        after(4);
        assertThat(channel.isOpen()).isTrue();
        after(6);
        assertThat(channel.isOpen()).isFalse();
        assertThat(CloseReason.of(channel).reason()).isEqualTo(CloseReason.REQUEST_TIMEOUT);
    }

    @Test
    void halfRequest_ofAClientThatIsNotRead_isNotChecked_untilItIs() {
        // Given
        channel.writeInbound("request");
        halfSince.set(now.get() + 5 * SECOND);
        after(9);
        checks.set(0);

        // When
        ReadGate.of(channel).setPaused(ReadGate.PauseReason.UPSTREAM_FULL, true);
        halfSince.set(now.get() - 5 * SECOND + 1);
        channel.advanceTimeBy(6, TimeUnit.SECONDS);
        for (int i = 0; i < 1_000; i++) {
            channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
            channel.runScheduledPendingTasks();
        }

        // Then
        assertThat(checks).hasValueLessThan(3);
        ReadGate.of(channel).setPaused(ReadGate.PauseReason.UPSTREAM_FULL, false);
        after(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void halfRequest_ends_whenItsTimeIsOver() {
        // Given
        channel.writeInbound("request");
        after(1);

        // When
        halfSince.set(now.get() - 1);
        channel.pipeline().fireChannelReadComplete();

        // Then
        after(4);
        assertThat(channel.isOpen()).isTrue();
        after(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void idleConnection_ends() {
        channel.writeInbound("request");
        after(59);
        assertThat(channel.isOpen()).isTrue();
        after(1);
        assertThat(channel.isOpen()).isFalse();
        assertThat(CloseReason.of(channel).reason()).isEqualTo(CloseReason.IDLE_TIMEOUT);
    }

    @Test
    void clientThatAwaitsAnAnswer_isNotIdle() {
        // Given
        channel.writeInbound("join");
        awaitsUs.set(true);

        // When
        after(600);
        assertThat(channel.isOpen()).isTrue();
        awaitsUs.set(false);
        channel.writeOutbound("answer");

        // Then
        after(59);
        assertThat(channel.isOpen()).isTrue();
        after(61);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void requestsAndReplies_keepAConnection() {
        channel.writeInbound("request");
        for (int i = 0; i < 20; i++) {
            after(50);
            if (i % 2 == 0) {
                channel.writeInbound("request");
            } else {
                channel.writeOutbound("answer");
            }
        }
        assertThat(channel.isOpen()).isTrue();
    }

    private long halfNanos() {
        checks.incrementAndGet();
        return halfSince.get() < 0 ? 0 : now.get() - halfSince.get();
    }

    private void after(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now.addAndGet(SECOND);
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }
}
