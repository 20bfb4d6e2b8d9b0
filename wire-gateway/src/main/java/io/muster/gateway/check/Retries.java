package io.muster.gateway.check;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** Waits for brokers, which may first have to create their internal topics or to learn of a new topic. */
final class Retries {
    /** How long one step of a check may take. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final long BACK_OFF_MILLIS = 100;

    private Retries() {}

    /** The first result that is not retriable, or the last one after {@link #TIMEOUT}. */
    static <T> T repeat(Supplier<T> attempt, Predicate<T> isRetriable) {
        long startNanos = System.nanoTime();
        T result = attempt.get();
        while (isRetriable.test(result) && System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
            try {
                Thread.sleep(BACK_OFF_MILLIS);
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
            result = attempt.get();
        }
        return result;
    }

    /** @throws KafkaException the future's failure */
    static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof KafkaException failure ? failure : new KafkaException(cause.getMessage(), cause);
        }
    }
}
