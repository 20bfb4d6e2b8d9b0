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

    @AfterEach
    void stop() {
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void loop_pollsItsSocketsBeforeEachOfAFewTasks() throws Exception {
        assertThat(pollsOf(100)).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void manyTasks_needFewerPollsEach() throws Exception {
        int tasks = 100 * YieldingTasks.WAITING_PER_EXTRA_TASK;

        assertThat(pollsOf(tasks).stream().distinct().count()).isLessThan(tasks / 10);
    }

    @Test
    void taskThatFails_holdsUpNoOther() throws Exception {
        loop.execute(() -> new EventLoopThread(loop).executeAfterOthers(() -> {
            throw new IllegalStateException("a defect");
        }));

        assertThat(pollsOf(3)).hasSize(3);
    }

    /** Adds so many tasks at once, and checks that they run in order. Returns the poll that each has followed. */
    private List<Long> pollsOf(int tasks) throws Exception {
        EventLoopThread thread = new EventLoopThread(loop);
        List<Integer> order = new ArrayList<>();
        List<Long> polls = new ArrayList<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        loop.execute(() -> {
            IntStream.range(0, tasks)
                    .forEach(task -> thread.executeAfterOthers(() -> {
                        order.add(task);
                        polls.add(clocks.clockOf(loop).poll());
                    }));
            thread.executeAfterOthers(() -> done.complete(true));
        });
        done.get(1, TimeUnit.MINUTES);
        assertThat(order).hasSize(tasks).isSorted();
        return polls;
    }
}
