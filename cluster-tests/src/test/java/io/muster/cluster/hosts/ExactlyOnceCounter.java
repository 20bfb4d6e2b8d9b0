package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import io.muster.cluster.hosts.ClientPlan.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;

/** A Streams application that counts each partition's records, and writes each record's number with the count. */
final class ExactlyOnceCounter {
    private final ClientPlan plan;
    private final String group;
    private final Map<String, Object> connection;

    ExactlyOnceCounter(ClientPlan plan, String group, Map<String, Object> connection) {
        this.plan = plan;
        this.group = group;
        this.connection = connection;
    }

    /** Reports a death and starts again, so that the records can still be accounted for. */
    void run() throws IOException {
        for (int start = 0; !plan.reached(Step.CLOSE); start++) {
            Path state = plan.directory().resolve("state/" + start);
            chooseProcessId(state);
            Map<String, Object> config = new HashMap<>(connection);
            config.putAll(Map.of(
                    "application.id",
                    group,
                    "client.id",
                    group,
                    "group.protocol",
                    "streams",
                    "processing.guarantee",
                    "exactly_once_v2",
                    "state.dir",
                    state.toString()));
            KafkaStreams streams = new KafkaStreams(topology(), new StreamsConfig(config));
            streams.setUncaughtExceptionHandler(e -> {
                plan.report(Kind.DIED, group, e + ": " + e.getCause());
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            Waits.require(
                    "the fault ends",
                    Duration.ofDays(1),
                    () -> plan.reached(Step.CLOSE) || streams.state().hasStartedOrFinishedShuttingDown());
            streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
                    .withTimeout(Duration.ofSeconds(5)));
        }
    }

    /** The transactional id contains it. This gives each of the three applications another transaction coordinator. */
    private void chooseProcessId(Path state) throws IOException {
        int partition = plan.groups("streams").indexOf(group);
        UUID id = Stream.generate(UUID::randomUUID)
                .filter(each -> Utils.abs((group + "-" + each + "-1").hashCode()) % Lab.BROKERS.size() == partition)
                .findFirst()
                .orElseThrow();
        Files.writeString(
                Files.createDirectories(state.resolve(group)).resolve("kafka-streams-process-metadata"),
                "{\"processId\":\"" + id + "\"}");
    }

    /** The output topic has the group's name. In a shared one, an open transaction would hide the others' results. */
    private Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(plan.name("in"), Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .aggregate(
                        () -> "0:0",
                        (key, value, old) -> value + ":" + (Long.parseLong(old.split(":")[1]) + 1),
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("counts")
                                .withValueSerde(Serdes.String())
                                .withCachingDisabled())
                .toStream()
                .to(group);
        return builder.build();
    }
}
