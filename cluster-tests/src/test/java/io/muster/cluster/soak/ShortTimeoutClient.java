package io.muster.cluster.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InterruptException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives one of Kafka's clients step by step, with timeouts so short that it gives up a paused gateway and goes on through another. */
final class ShortTimeoutClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShortTimeoutClient.class);
    /** Just above the default of {@code gateway.staleAfter}. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    private final Supplier<Steps> clients;
    private final Violations violations;
    private final Thread thread;
    private final AtomicLong steps = new AtomicLong();
    private volatile long lastRetriedStep = -1;
    /** The instance of the client that should run, and the one that made the last step. */
    private final AtomicLong wantedInstance = new AtomicLong();

    private volatile long workingInstance = -1;

    /** One instance of the client. */
    interface Steps extends AutoCloseable {
        /** Does one round of work, and returns whether it had an effect. */
        boolean step() throws InterruptedException;

        @Override
        void close();
    }

    ShortTimeoutClient(String name, Supplier<Steps> clients, Violations violations) {
        this.clients = clients;
        this.violations = violations;
        this.thread = new Thread(this::run, name);
        thread.start();
    }

    /** The settings that producers and consumers share. */
    static Map<String, Object> settings(String bootstrap) {
        return new HashMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "request.timeout.ms", (int) REQUEST_TIMEOUT.toMillis(),
                "socket.connection.setup.timeout.ms", 1_000,
                "socket.connection.setup.timeout.max.ms", 1_000,
                "reconnect.backoff.max.ms", 200));
    }

    /** The number of steps that had an effect. */
    long steps() {
        return steps.get();
    }

    /** Whether a step after this many outlasted a request's timeout, and another one has followed. */
    boolean hasRetriedAfter(long earlierSteps) {
        long retried = lastRetriedStep;
        return retried > earlierSteps && steps() > retried;
    }

    /** Replaces the client after its step, so that it uses the gateway that is named now. */
    void reconnect() {
        wantedInstance.incrementAndGet();
    }

    /** Whether the client has made a step since it was last told to {@link #reconnect}. */
    boolean isReconnected() {
        return workingInstance == wantedInstance.get();
    }

    private void run() {
        try {
            while (!thread.isInterrupted()) {
                long instance = wantedInstance.get();
                try (Steps client = clients.get()) {
                    while (instance == wantedInstance.get()) {
                        step(client, instance);
                    }
                }
            }
        } catch (InterruptedException | InterruptException closed) {
            LOG.debug("{} ends", thread.getName());
        } catch (RuntimeException | AssertionError e) {
            violations.add(thread.getName() + " failed: " + e);
            throw e;
        }
    }

    private void step(Steps client, long instance) throws InterruptedException {
        long begin = System.nanoTime();
        if (client.step()) {
            workingInstance = instance;
            long number = steps.incrementAndGet();
            if (System.nanoTime() - begin > REQUEST_TIMEOUT.toNanos()) {
                lastRetriedStep = number;
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
