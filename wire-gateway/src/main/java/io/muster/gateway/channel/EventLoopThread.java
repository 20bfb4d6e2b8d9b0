package io.muster.gateway.channel;

import io.muster.gateway.kafka.order.ConnectionThread;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/** A connection's event loop. */
public record EventLoopThread(EventLoop loop) implements ConnectionThread {
    @Override
    public Runnable schedule(Duration delay, Runnable task) {
        var scheduled = loop.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public String newId() {
        return Uuid.randomUuid().toString();
    }

    @Override
    public void execute(Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }
}
