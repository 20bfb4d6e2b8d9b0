package io.muster.gateway.kafka.api.heartbeat;

import static io.muster.gateway.kafka.api.heartbeat.FoundingJoins.MAX_PER_TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.kafka.order.VirtualThread;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FoundingJoinsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final VirtualThread thread = new VirtualThread();
    private final FoundingJoins joins = new FoundingJoins();

    @BeforeEach
    void takeAllTurns() {
        for (int i = 0; i < MAX_PER_TENANT; i++) {
            assertThat(join("a")).isCompletedWithValue(true);
        }
    }

    @Test
    void join_beyondTheBound_getsTheTurnOfOneThatEnds() {
        CompletableFuture<Boolean> next = join("a");
        assertThat(next).isNotDone();

        end();

        assertThat(next).isCompletedWithValue(true);
        assertThat(thread.scheduled()).isZero();
        assertThat(join("a")).isNotDone();
    }

    @Test
    void join_ofAnotherTenant_passesTheRestOfABurst() {
        takeTheRest();
        CompletableFuture<Boolean> first = join("a");
        CompletableFuture<Boolean> second = join("a");
        CompletableFuture<Boolean> other = join("b");

        end();
        end();

        assertThat(first).isCompletedWithValue(true);
        assertThat(other).isCompletedWithValue(true);
        assertThat(second).isNotDone();
    }

    @Test
    void join_atItsTimeout_givesUp_andTakesNoTurn() {
        CompletableFuture<Boolean> late = join("a");

        thread.advance(TIMEOUT);
        end();

        assertThat(late).isCompletedWithValue(false);
        assertThat(join("a")).isCompletedWithValue(true);
        assertThat(join("a")).isNotDone();
    }

    @Test
    void backlog_isTheWaitOfTheOldestJoin() {
        assertThat(join("a")).isNotDone();
        thread.advance(Duration.ofSeconds(2));
        assertThat(join("a")).isNotDone();
        thread.advance(Duration.ofSeconds(1));

        assertThat(joins.backlogMillis(thread)).isEqualTo(3_000);
        end();
        assertThat(joins.backlogMillis(thread)).isEqualTo(1_000);
        end();
        assertThat(joins.backlogMillis(thread)).isZero();
    }

    @Test
    void tenant_whoseJoinsHang_leavesPlacesToTheOthers() {
        CompletableFuture<Boolean> own = join("a");
        takeTheRest();
        CompletableFuture<Boolean> other = join("c");
        assertThat(other).isNotDone();

        joins.end("c");
        thread.advance(Duration.ZERO);

        assertThat(other).isCompletedWithValue(true);
        assertThat(own).isNotDone();
    }

    private void takeTheRest() {
        for (int i = MAX_PER_TENANT; i < FoundingJoins.MAX_IN_PROGRESS; i++) {
            assertThat(join("c")).isCompletedWithValue(true);
        }
    }

    private void end() {
        joins.end("a");
        thread.advance(Duration.ZERO);
    }

    private CompletableFuture<Boolean> join(String tenant) {
        return joins.awaitTurn(tenant, thread, TIMEOUT);
    }
}
