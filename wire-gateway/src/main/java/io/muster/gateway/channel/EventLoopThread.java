package io.muster.gateway.channel;

import io.muster.gateway.kafka.order.ConnectionIds;
import io.muster.gateway.kafka.order.ConnectionThread;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;

/** A connection's event loop. */
public record EventLoopThread(EventLoop loop) implements ConnectionThread {
    /** All loops read one clock. Its name is short, because coordinators keep several ids for each member. */
    private static final ConnectionIds CONNECTION_IDS =
            new ConnectionIds(Uuid.randomUuid().toString().substring(0, 13), System::nanoTime);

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
    public String newConnectionId() {
        return CONNECTION_IDS.next();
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
