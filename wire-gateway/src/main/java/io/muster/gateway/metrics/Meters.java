package io.muster.gateway.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Registers meters with a set of labels. Declaring a counter or histogram again returns the same one. */
public record Meters(MeterRegistry registry, Tags labels) {
    /** From a heartbeat that is answered from memory to a client's request timeout. */
    private static final Duration[] BUCKETS = LongStream.of(
                    250,
                    500,
                    1_000,
                    2_500,
                    5_000,
                    10_000,
                    25_000,
                    50_000,
                    100_000,
                    250_000,
                    500_000,
                    1_000_000,
                    2_500_000,
                    10_000_000,
                    30_000_000)
            .mapToObj(micros -> Duration.of(micros, ChronoUnit.MICROS))
            .toArray(Duration[]::new);

    public Meters(MeterRegistry registry) {
        this(registry, Tags.empty());
    }

    /** Adds a label. Its value must come from a fixed set, never from a client. */
    public Meters with(String label, String value) {
        return new Meters(registry, labels.and(label, value));
    }

    /** Adds a label whose value is the constant's name in lower case. */
    public Meters with(String label, Enum<?> value) {
        return with(label, value.name().toLowerCase(Locale.ROOT));
    }

    public Counter counter(String name, String help) {
        return Counter.builder(name).description(help).tags(labels).register(registry);
    }

    /** Publishes a count that is kept elsewhere. Scrapes call {@code count}. */
    public void counter(String name, String help, LongSupplier count) {
        // Micrometer holds the source weakly and the function strongly.
        FunctionCounter.builder(name, registry, _ -> (double) count.getAsLong())
                .description(help)
                .tags(labels)
                .register(registry);
    }

    /** Scrapes call {@code value}. */
    public void gauge(String name, String help, LongSupplier value) {
        Gauge.builder(name, value::getAsLong).description(help).tags(labels).register(registry);
    }

    /** A gauge that is NaN while it has no value. */
    public void optional(String name, String help, Supplier<Optional<Long>> value) {
        Gauge.builder(name, () -> value.get().map(Long::doubleValue).orElse(Double.NaN))
                .description(help)
                .tags(labels)
                .register(registry);
    }

    /** A gauge in seconds, of a time that is known in milliseconds. */
    public void seconds(String name, String help, LongSupplier millis) {
        Gauge.builder(name, () -> millis.getAsLong() / 1000.0)
                .description(help)
                .tags(labels)
                .register(registry);
    }

    /** A gauge that is 1 or 0. */
    public void flag(String name, String help, BooleanSupplier value) {
        gauge(name, help, () -> value.getAsBoolean() ? 1 : 0);
    }

    /** Removes all meters whose names begin like this, whatever their labels. */
    public void removeAll(String prefix) {
        registry.getMeters().stream()
                .filter(meter -> meter.getId().getName().startsWith(prefix))
                .forEach(registry::remove);
    }

    /** A latency histogram. All have the same buckets. */
    public Timer histogram(String name, String help) {
        return Timer.builder(name)
                .description(help)
                .tags(labels)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
