package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.gateway.message.KafkaFrames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Thousands of idle or misbehaving connections share a real gateway with an ordinary client. */
@Tag("soak")
class CrowdedGatewayTest {
    private static final Logger LOG = LoggerFactory.getLogger(CrowdedGatewayTest.class);
    private static final int IDLE = Integer.getInteger("soak.idleConnections", 10_000);
    private static final int BYTES_PER_IDLE_CONNECTION = 30_000;
    private static final int MISBEHAVING = 2_000;
    private static final int RECORD_BYTES = 900_000;
    private static final int RECORDS = 50;
    private static final short FETCH_VERSION = 12;
    private static final String TOPIC = "crowded";
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final MusterCluster muster = MusterCluster.startOneProcess(KAFKA.brokers(), "");
    private final MusterNode node = muster.nodes().get(0);
    private final List<AutoCloseable> crowd = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        muster.close();
        for (AutoCloseable connection : crowd) {
            connection.close();
        }
    }

    @Test
    void idleConnections_takeLittleMemory() throws Exception {
        long before = node.residentBytes();

        for (int i = 0; i < IDLE; i++) {
            connect().call(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData(), ApiVersionsResponseData.class);
        }

        long bytes = node.residentBytes() - before;
        LOG.warn("{} idle connections take {} MB", IDLE, bytes / 1_000_000);
        assertThat(bytes / IDLE).isLessThan(BYTES_PER_IDLE_CONNECTION);
    }

    @Test
    void stalledReadersAndHalfFrames_holdUpNobodyElse() throws Exception {
        // Given
        NumberedTopic.create(KAFKA.brokers().bootstrap(), TOPIC, 1, 1);
        Duration alone = writeAndRead();

        // When
        for (int i = 0; i < MISBEHAVING; i++) {
            send(KafkaFrames.request(ApiKeys.FETCH, FETCH_VERSION, "stalled", 0, fetch(0, 8 * RECORD_BYTES)));
            send(ByteBuffer.allocate(10_000).putInt(0, RECORD_BYTES));
        }

        // Then
        for (int round = 0; round < 3; round++) {
            Duration crowded = writeAndRead();
            LOG.warn("{} large records took {} alone and {} in the crowd", RECORDS, alone, crowded);
        }
        assertThat(node.said()).doesNotContain("OutOf");
    }

    /** Nothing is retried, so a closed connection or a request that the crowd holds up fails the test. */
    private Duration writeAndRead() throws Exception {
        ClientSettings config = ClientSettings.at(muster.bootstrap()).with("retries", 0);
        long startNanos = System.nanoTime();
        RawKafka reader = connect();
        try (var producer = config.newProducer(new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                long offset = producer.send(new ProducerRecord<>(TOPIC, new byte[RECORD_BYTES]))
                        .get()
                        .offset();
                FetchResponseData fetched =
                        reader.call(ApiKeys.FETCH, FETCH_VERSION, fetch(offset, RECORD_BYTES), FetchResponseData.class);
                assertThat(fetched.responses()
                                .get(0)
                                .partitions()
                                .get(0)
                                .records()
                                .sizeInBytes())
                        .isGreaterThan(RECORD_BYTES);
            }
        }
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    private RawKafka connect() {
        RawKafka connection = new RawKafka(node.gatewayPort()).waitAtMost(LIMIT);
        crowd.add(connection);
        return connection;
    }

    private void send(ByteBuffer bytes) throws IOException {
        Socket socket = new Socket();
        crowd.add(socket);
        socket.setReceiveBufferSize(4096); // Or the crowd's unread responses exhaust this machine's socket memory.
        socket.connect(new InetSocketAddress(node.host(), node.gatewayPort()));
        socket.getOutputStream().write(bytes.array(), bytes.arrayOffset(), bytes.limit());
    }

    private static FetchRequestData fetch(long offset, int bytes) {
        FetchPartition partition = new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(bytes);
        return new FetchRequestData()
                .setTopics(List.of(new FetchTopic().setTopic(TOPIC).setPartitions(List.of(partition))));
    }
}
