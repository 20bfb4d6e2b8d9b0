package io.muster.cluster.direct;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/** An exactly-once Streams application at its default settings. It counts each key in an unnamed store, and writes to a topic of its name. */
final class DefaultCounter implements AutoCloseable {
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final KafkaStreams streams;

    DefaultCounter(String bootstrap, String id, String input, Path state) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(input, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to(id, Produced.with(Serdes.String(), Serdes.String()));
        streams = new KafkaStreams(
                builder.build(),
                new StreamsConfig(Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "application.id",
                        id,
                        "group.protocol",
                        "streams",
                        "processing.guarantee",
                        "exactly_once_v2",
                        "state.dir",
                        state.toString())));
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure + ", caused by " + failure.getCause());
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    /** The errors that have ended it. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        streams.close();
    }
}
