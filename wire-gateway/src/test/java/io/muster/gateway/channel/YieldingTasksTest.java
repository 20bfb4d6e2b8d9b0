package io.muster.gateway.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** On a real event loop, whose clock counts its polls. */
class YieldingTasksTest {
    private final NettyTransport transport = NettyTransport.best();
    private final ClockedLoops clocks = new ClockedLoops(
            transport.ioHandlers(), transport.fullPoll(), () -> new LoopClock(System::nanoTime, Duration.ofMinutes(1)));
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, clocks);
    private final EventLoop loop = group.next();
    private final AtomicLong nanos = new AtomicLong();
    private final YieldingTasks tasks = new YieldingTasks(loop, nanos::get);

    @AfterEach
    void stop() {
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void loop_pollsItsSocketsBetweenAnyTwoTasks() throws Exception {
        assertThat(pollsOf(100, Duration.ZERO)).doesNotHaveDuplicates();
    }

    @Test
    void tasksThatHaveWaitedLong_runTogether() throws Exception {
        assertThat(pollsOf(100, YieldingTasks.MAX_WAIT).stream().distinct()).hasSize(1);
    }

    @Test
    void taskThatFails_holdsUpNoOther() throws Exception {
        loop.execute(() -> tasks.add(() -> {
            throw new IllegalStateException("a defect");
        }));

        assertThat(pollsOf(3, Duration.ZERO)).hasSize(3);
    }

    /** Adds so many tasks at once, lets time pass, and checks that they run in order. Returns the poll that each has followed. */
    private List<Long> pollsOf(int count, Duration waited) throws Exception {
        List<Integer> order = new ArrayList<>();
        List<Long> polls = new ArrayList<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        loop.execute(() -> {
            IntStream.range(0, count)
                    .forEach(task -> tasks.add(() -> {
                        order.add(task);
                        polls.add(clocks.clockOf(loop).poll());
                    }));
            tasks.add(() -> done.complete(true));
            nanos.addAndGet(waited.toNanos());
        });
        done.get(1, TimeUnit.MINUTES);
        assertThat(order).hasSize(count).isSorted();
        return polls;
    }
}
