package io.muster.cluster.direct;

import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.nodes.OneClusterAtATime;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("soak")
@OneClusterAtATime
class DirectRecordsOnKafka44Test extends DirectRecordsContract {
    DirectRecordsOnKafka44Test() {
        super(KafkaVersion.V4_4, Map.of("java", "GroupIdNotFoundException", "streams", "GroupIdNotFoundException"));
    }
}
