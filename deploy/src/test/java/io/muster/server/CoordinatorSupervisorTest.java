package io.muster.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.capacity.DiskLimits;
import io.muster.capacity.DiskState;
import io.muster.capacity.DiskWatch;
import io.muster.node.data.StartException;
import io.muster.raft.apply.FatalHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which failures stop only the coordinator, and which the process. */
class CoordinatorSupervisorTest implements CoordinatorSupervisor.Run {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Queue<StartException> failingStarts = new ConcurrentLinkedQueue<>();
    private volatile FatalHandler failures;
    private DiskWatch disk;
    private CoordinatorSupervisor supervisor;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        disk = DiskWatch.of(directory, new DiskLimits(0, 0, 0, DiskLimits.MIN_LOG_BYTES), 1);
        disk.start();
        supervisor = new CoordinatorSupervisor(disk, this::start, (reason, cause) -> events.add("exit: " + reason));
    }

    @AfterEach
    void stop() {
        disk.close();
        supervisor.close();
    }

    @Test
    void failedWrite_stopsTheCoordinator_andAStartThatFailsOtherwiseEndsTheProcess() {
        // Given
        assertThat(supervisor.start()).succeedsWithin(LIMIT).isEqualTo(Optional.empty());
        failingStarts.add(new StartException("the log is damaged", null));

        // When
        failures.fatal("the log cannot be written", new IOException("No space left on device"));
        failures.fatal("the division closed", null);

        // Then
        assertThat(supervisor.isRunning()).isFalse();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(events)
                        .containsExactly(
                                "start",
                                "close",
                                "start",
                                "exit: the coordinator cannot resume after a full disk: the log is damaged"));
    }

    @Test
    void failedRun_isNotHandedOver_evenIfTheStopBeginsBeforeItsFailureIsRecorded() {
        // Given a listener that holds the failing thread up after the supervisor was woken
        assertThat(supervisor.start()).succeedsWithin(LIMIT);
        disk.listen(state -> {
            if (state == DiskState.STOPPING) {
                await().during(Duration.ofMillis(200)).atMost(LIMIT).until(() -> true);
            }
        });

        // When
        failures.fatal("the log cannot be written", new IOException("No space left on device"));

        // Then
        await().atMost(LIMIT).until(() -> events.contains("close"));
        assertThat(events).startsWith("start", "close");
    }

    @Test
    void otherFailure_endsTheProcess() {
        assertThat(supervisor.start()).succeedsWithin(LIMIT);

        failures.fatal("an entry cannot be applied", new IllegalStateException());

        assertThat(events).containsExactly("start", "exit: an entry cannot be applied");
    }

    @Test
    void firstStart_thatFailsWithRoom_isReportedToTheCaller() {
        StartException damaged = new StartException("the log is damaged", null);
        failingStarts.add(damaged);

        assertThat(supervisor.start()).succeedsWithin(LIMIT).isEqualTo(Optional.of(damaged));
        assertThat(events).containsExactly("start");
    }

    private CoordinatorSupervisor.Run start(FatalHandler handler) throws StartException {
        events.add("start");
        failures = handler;
        StartException failure = failingStarts.poll();
        if (failure != null) {
            throw failure;
        }
        return this;
    }

    @Override
    public void handOver() {
        events.add("hand over");
    }

    @Override
    public void close() {
        events.add("close");
    }
}
