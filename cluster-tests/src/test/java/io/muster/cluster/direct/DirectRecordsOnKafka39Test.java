package io.muster.cluster.direct;

import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.nodes.OneClusterAtATime;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("full")
@OneClusterAtATime
class DirectRecordsOnKafka39Test extends DirectRecordsContract {
    DirectRecordsOnKafka39Test() {
        super(
                KafkaVersion.V3_9,
                Map.of(
                        "java",
                        "UnsupportedVersionException",
                        "streams",
                        "UnsupportedVersionException",
                        "librdkafka",
                        "not supported by broker"));
    }
}
