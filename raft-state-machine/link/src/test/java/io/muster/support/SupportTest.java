package io.muster.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.muster.core.value.Backoff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

final class SupportTest {
    @Test
    void periodicTask_thatThrows_runsAgain() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);
        try (Scheduler scheduler = new Scheduler("test")) {
            scheduler.every(1, () -> {
                runs.countDown();
                if (runs.getCount() == 2) {
                    throw new IllegalStateException("on purpose");
                }
                if (runs.getCount() == 1) {
                    throw new StackOverflowError("on purpose");
                }
            });

            assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void scheduler_runsOnANamedDaemon_andDropsTasksOnceClosed() {
        CompletableFuture<Thread> ran = new CompletableFuture<>();
        Scheduler scheduler = new Scheduler("test");
        scheduler.after(0, () -> ran.complete(Thread.currentThread()));
        Thread thread = ran.orTimeout(30, TimeUnit.SECONDS).join();

        scheduler.close();

        assertThat(thread.getName()).isEqualTo("test-1");
        assertThat(thread.isDaemon()).isTrue();
        assertThat(scheduler.after(60_000, () -> {})).isDone();
        assertThat(scheduler.every(60_000, () -> {})).isDone();
    }

    @Test
    void backoff_doublesUpToItsMaximum_andNeverOverflows() {
        Backoff backoff = new Backoff(100, 500);

        assertThat(IntStream.of(0, 1, 2, 3, 4, 58, 65, Integer.MAX_VALUE).mapToLong(backoff::delayMillis))
                .containsExactly(100L, 100L, 200L, 400L, 500L, 500L, 500L, 500L);
    }

    @Test
    void logThrottle_passesItsLinesPerWindow_andCountsTheOthers() {
        Logger log = (Logger) LoggerFactory.getLogger("throttled");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.setAdditive(false);
        log.setLevel(ch.qos.logback.classic.Level.INFO);
        log.addAppender(lines);
        AtomicLong nanos = new AtomicLong(-5);
        LogThrottle throttle = new LogThrottle(2, Duration.ofNanos(4), nanos::getAndIncrement);

        IntStream.range(0, 5).forEach(line -> throttle.at(log, Level.WARN).log("line " + line));

        assertThat(lines.list).extracting(ILoggingEvent::getMessage).containsExactly("line 0", "line 1", "line 4");
        assertThat(lines.list.get(2).getKeyValuePairs()).hasToString("[suppressed=\"2\"]");
    }

    @Test
    void repeatFilter_passesAReasonOnce_untilItChangesOrIsReset() {
        RepeatFilter filter = new RepeatFilter();

        assertThat(new boolean[] {filter.isNew("a"), filter.isNew("a"), filter.isNew("b")})
                .containsExactly(true, false, true);
        filter.reset();
        assertThat(filter.isNew("b")).isTrue();
    }

    @Test
    void threadOwner_isTheFirstThreadThatAsks() {
        ThreadOwner owner = new ThreadOwner();

        assertThat(owner.isCurrent()).isTrue();
        assertThat(CompletableFuture.supplyAsync(owner::isCurrent, task -> DaemonThreads.start("other", task))
                        .join())
                .isFalse();
        assertThat(owner.isCurrent()).isTrue();
    }

    @Test
    void atomicFile_isReplacedWhole_orKeepsItsContent(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        AtomicFile.write(file, new byte[] {1, 1});
        AtomicFile.write(file, new byte[] {2});
        assertThat(FileTrees.list(directory)).containsExactly(file);

        Files.createDirectory(directory.resolve("file.tmp"));

        assertThatIOException().isThrownBy(() -> AtomicFile.write(file, new byte[] {3}));
        assertThat(file).hasBinaryContent(new byte[] {2});
    }
}
