package io.muster.cluster.kafka;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;

/** A proxy in front of a broker that can hold up single requests, and all that follows them on their connections. */
public final class BrokerProxy implements AutoCloseable {
    private final List<Barrier> barriers = new ArrayList<>();
    private final Relay relay;

    /** Where a request of one kind stops. */
    public static final class Barrier {
        private final ApiKeys api;
        private final CountDownLatch reached = new CountDownLatch(1);
        private final CountDownLatch lifted = new CountDownLatch(1);
        private final List<String> texts;
        private int passing;

        private Barrier(ApiKeys api, int passing, List<String> texts) {
            this.api = api;
            this.passing = passing;
            this.texts = texts;
        }

        /** Waits until a request stands here. */
        public void awaitReached(Duration limit) throws InterruptedException {
            if (!reached.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("no " + api + " " + texts + " came within " + limit);
            }
        }

        /** Lets it go on. */
        public void lift() {
            lifted.countDown();
        }

        private boolean stops(byte[] frame) {
            return ByteBuffer.wrap(frame).getShort() == api.id
                    && texts.stream().allMatch(new String(frame, StandardCharsets.ISO_8859_1)::contains)
                    && passing-- == 0;
        }

        private void hold() throws InterruptedException {
            reached.countDown();
            lifted.await();
        }
    }

    /** Opens a proxy to this port of this machine. */
    public BrokerProxy(int destination) {
        this.relay = new Relay(destination, () -> new Relay.Drivers(this::drive, InputStream::transferTo));
    }

    /** The port where it begins. */
    public int port() {
        return relay.port();
    }

    /** Stops the next request of this kind, once. */
    public Barrier hold(ApiKeys api) {
        return hold(api, 0, List.of());
    }

    /** Lets {@code passing} requests of this kind that contain all the texts go on, and stops the next. */
    public synchronized Barrier hold(ApiKeys api, int passing, List<String> texts) {
        Barrier next = new Barrier(api, passing, texts);
        barriers.add(next);
        return next;
    }

    private synchronized Optional<Barrier> takeBarrier(byte[] frame) {
        Optional<Barrier> stopping =
                barriers.stream().filter(barrier -> barrier.stops(frame)).findFirst();
        stopping.ifPresent(barriers::remove);
        return stopping;
    }

    @Override
    public void close() {
        relay.close();
    }

    private void drive(InputStream from, OutputStream to) throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(from);
        DataOutputStream out = new DataOutputStream(to);
        while (true) {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            Optional<Barrier> barrier = takeBarrier(frame);
            if (barrier.isPresent()) {
                barrier.get().hold();
            }
            out.writeInt(frame.length);
            out.write(frame);
            out.flush();
        }
    }
}
