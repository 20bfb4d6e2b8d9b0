package io.muster.admin.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Context;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls share one permit, and their work waits for the test. */
final class WorkLimitTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final WorkLimit limit = new WorkLimit("limited", 1);
    private final CountDownLatch finish = new CountDownLatch(1);
    private final List<String> begun = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        finish.countDown();
        limit.close();
    }

    @Test
    void work_beginsInTheOrderOfItsCalls() {
        List<String> names = List.of("a", "b", "c", "d", "e");
        names.forEach(name -> {
            var _ = call(Context.ROOT, name);
        });
        await().until(() -> begun.equals(List.of("a")));

        finish.countDown();

        await().until(() -> begun.equals(names));
    }

    @Test
    void callsThatEnd_stopWaiting_andOnlyWorkThatHasBegunKeepsItsPermit() {
        // Given
        Context.CancellableContext leaving = Context.ROOT.withCancellation();
        CompletableFuture<String> running = call(leaving, "running");
        await().until(() -> begun.contains("running"));
        CompletableFuture<String> queued = call(leaving, "queued");

        // When
        leaving.close();

        // Then
        assertFails(running, "CANCELLED");
        assertFails(queued, "CANCELLED");
        CompletableFuture<String> next = call(Context.ROOT, "next");
        assertThat(begun).containsExactly("running");
        finish.countDown();
        assertThat(next).succeedsWithin(TIMEOUT);
        assertThat(begun).containsExactly("running", "next");
    }

    @Test
    void workThatFails_givesItsPermitBack() {
        assertFails(
                CallThreads.start(() -> limit.run(() -> {
                    throw new StackOverflowError("too deep");
                })),
                "too deep");

        assertThat(CallThreads.start(() -> limit.run(() -> "next"))).succeedsWithin(TIMEOUT);
    }

    @Test
    void close_interruptsTheWork_andRefusesTheRest() {
        CompletableFuture<String> running = call(Context.ROOT, "running");
        await().until(() -> begun.contains("running"));
        List<CompletableFuture<String>> queued = List.of(call(Context.ROOT, "first"), call(Context.ROOT, "second"));

        limit.close();

        assertFails(running, "InterruptedException");
        queued.forEach(each -> assertFails(each, "the node stops"));
    }

    @Test
    void workThatNeverYields_onEveryCore_leavesOtherCallsRunning() {
        int cores = Runtime.getRuntime().availableProcessors();
        try (WorkLimit wide = new WorkLimit("spinning", cores)) {
            var _ = CallThreads.start(() -> CallThreads.all(
                    IntStream.range(0, cores).boxed(),
                    core -> wide.run(() -> {
                        begun.add("core " + core);
                        while (finish.getCount() > 0) {
                            Thread.onSpinWait();
                        }
                        return core;
                    })));
            await().until(() -> begun.size() == cores);

            assertThat(CallThreads.start(() -> limit.run(() -> "status"))).succeedsWithin(TIMEOUT);
        }
    }

    /** Returns once the call waits, for its permit or for its work. */
    private CompletableFuture<String> call(Context context, String name) {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<String> result = CallThreads.start(context, () -> {
            thread.complete(Thread.currentThread());
            return limit.run(() -> work(name));
        });
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> List.of(Thread.State.WAITING, Thread.State.TIMED_WAITING)
                        .contains(thread.join().getState()));
        return result;
    }

    private String work(String name) {
        begun.add(name);
        try {
            finish.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return name;
    }

    private static void assertFails(CompletableFuture<?> call, String message) {
        assertThat(call).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining(message);
    }
}
