package io.muster.cluster.deploys;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** Runs a {@link Release} with {@code exactly_once_v2}, in the test's JVM or as a program. */
public final class CountingService {
    /** The setting for what the exception handler returns. */
    static final String ON_FAILURE = "on.failure";

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(30);

    private final KafkaStreams streams;

    /** @param settings must have the application id, the bootstrap servers and the state directory */
    private CountingService(Release release, Journal journal, Map<String, String> settings) {
        Release.Topics topics = new Release.Topics(settings.get(StreamsConfig.APPLICATION_ID_CONFIG));
        streams = new KafkaStreams(release.topology(topics, journal), config(release, settings));
        streams.setStateListener((state, before) -> journal.write(Journal.Kind.STATE, state.name()));
        streams.setUncaughtExceptionHandler(failure -> {
            journal.write(Journal.Kind.FAILED, rootCause(failure).toString());
            return StreamThreadExceptionResponse.valueOf(settings.getOrDefault(ON_FAILURE, "SHUTDOWN_CLIENT"));
        });
        streams.start();
    }

    /** See {@link #start}. */
    public static void main(String[] args) {
        Runtime.getRuntime().addShutdownHook(new Thread(start(List.of(args))));
    }

    /**
     * Returns what stops it.
     *
     * @param args the release, the journal's file, and settings as {@code key=value}
     */
    public static Runnable start(List<String> args) {
        Map<String, String> settings = new HashMap<>();
        for (String arg : args.subList(2, args.size())) {
            String[] setting = arg.split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        CountingService service =
                new CountingService(Release.valueOf(args.get(0)), new Journal(Path.of(args.get(1))), settings);
        return () -> service.streams.close(CLOSE_LIMIT);
    }

    private static Properties config(Release release, Map<String, String> settings) {
        Properties config = new Properties();
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG, 5_000);
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.putAll(release.settings());
        config.putAll(settings);
        return config;
    }

    private static Throwable rootCause(Throwable failure) {
        return failure.getCause() == null ? failure : rootCause(failure.getCause());
    }
}
