package io.muster.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.gateway.NoGroups;
import io.muster.gateway.OpenGateway;
import io.muster.gateway.RawClient;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.gateway.config.GatewayConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A large Produce reaches the broker while it still arrives at a real gateway. */
class StreamedRequestTest {
    private static final short VERSION = 12;
    private static final int MB = 1024 * 1024;
    private static final int HALF = MB / 2;

    private final List<ByteBuffer> produced = new CopyOnWriteArrayList<>();
    private StandInBroker broker;
    private OpenGateway gateway;
    private RawClient client;

    @AfterEach
    void close() throws IOException {
        client.close();
        broker.speak();
        gateway.close();
        broker.close();
    }

    @Test
    void produce_beginsAtTheBrokerBeforeItEnds_andKeepsBytesAndOrder() throws Exception {
        // Given
        start(config -> config);
        byte[] frame = frame(1, 7, MB);
        sendHalf(frame);

        // When
        client.send(Arrays.copyOfRange(frame, HALF, frame.length))
                .send(frame(0, 8, MB))
                .send(frame(1, 9, 10))
                .send(frame(-1, 10, MB));

        // Then
        assertThat(List.of(answeredId(), answeredId(), answeredId())).containsExactly(7, 9, 10);
        assertThat(produced).containsExactly(body(1, MB), body(0, MB), body(1, 10), body(-1, MB));
    }

    @Test
    void clientThatLeavesWithinARequest_endsItsUpstreamConnection_afterTheEarlierRequests() throws Exception {
        // Given
        start(config -> config);
        client.send(frame(0, 7, MB + 1));
        await().untilAsserted(() -> assertThat(produced).hasSize(1));
        sendHalf(frame(1, 8, 2 * MB));

        // When
        client.close();

        // Then
        await().until(() -> gateway.gateway().unfinishedConnections() == 0 && broker.connections() == 0);
        assertThat(produced).containsExactly(body(0, MB + 1));
        assertThat(gateway.gateway().abandonedConnections()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void brokerThatFailsWithinARequest_endsTheClientsConnection(boolean hangs) throws Exception {
        // Given
        start(OpenGateway.silenceTimeout(Duration.ofSeconds(2)));
        sendHalf(frame(1, 7, MB));

        // When
        if (hangs) {
            broker.silence();
        } else {
            broker.dropAllConnections();
        }

        // Then
        assertThat(client.isClosed()).isTrue();
        assertThat(produced).isEmpty();
    }

    @Test
    void requestThatStalls_costsItsConnection() throws Exception {
        start(config -> config.with(limits(100 * MB, Duration.ofSeconds(1))));

        sendHalf(frame(1, 7, MB));

        assertThat(client.isClosed()).isTrue();
        gateway.awaitMetric(1, "client.disconnects", "reason", "request_timeout");
    }

    @Test
    void halfRequests_reachTheBrokersOnlyUpToTheRequestMemory() throws Exception {
        // Given
        start(config -> config.with(limits(3 * MB, Duration.ofMinutes(1))));
        sendHalf(frame(1, 7, MB));

        try (RawClient second = connected()) {
            // When
            byte[] frame = frame(1, 8, 2 * MB);
            second.send(Arrays.copyOf(frame, HALF + 1));

            // Then it is collected
            await().until(() -> gateway.metric("request.memory.bytes") > HALF);
            assertThat(broker.largestBegun).hasValueLessThan(2 * MB);
            second.send(Arrays.copyOfRange(frame, HALF + 1, frame.length));
            assertThat(second.receive().getInt()).isEqualTo(8);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 200_000})
    void producerWithoutAcksThatLeaves_beforeASlowBroker_losesNothing(int bytes) throws Exception {
        // Given a broker that is slower than the client
        start(config -> config);
        broker.answers(ApiKeys.PRODUCE, request -> {
            produced.add(ByteBuffer.wrap(new byte[] {(byte) slowHash(request.bodyBytes())}));
            return Optional.empty();
        });
        byte[] frame = frame(0, 7, bytes);
        int count = 20 * MB / bytes;

        // When
        for (int i = 0; i < count; i++) {
            client.send(frame);
        }
        client.close();

        // Then
        await().atMost(Duration.ofMinutes(1)).until(() -> broker.connections() == 0);
        assertThat(produced.size()).isEqualTo(count);
    }

    private static int slowHash(ByteBuffer body) {
        int hash = 0;
        for (int i = 0; i < 5; i++) {
            hash += body.hashCode();
        }
        return hash;
    }

    private void start(UnaryOperator<GatewayConfig> changed) throws Exception {
        broker = new StandInBroker();
        broker.answers(ApiKeys.PRODUCE, request -> {
            produced.add(request.bodyBytes());
            boolean acknowledged = request.bodyBytes().slice().getShort(1) != 0;
            return acknowledged ? Optional.of(new ProduceResponseData()) : Optional.empty();
        });
        gateway = OpenGateway.before(broker, new NoGroups(), changed);
        client = connected();
    }

    /** A client whose upstream connection is open. */
    private RawClient connected() throws IOException {
        RawClient fresh = new RawClient(gateway.port(0));
        fresh.send(ApiKeys.METADATA, 12, 1, new MetadataRequestData()).receive();
        return fresh;
    }

    private void sendHalf(byte[] frame) throws IOException {
        client.send(Arrays.copyOf(frame, HALF));
        await().until(() -> broker.largestBegun.get() == frame.length - Integer.BYTES);
    }

    private int answeredId() throws IOException {
        return client.receive().getInt();
    }

    private static ConnectionLimits limits(int memoryBytes, Duration request) {
        ConnectionLimits usual = ConnectionLimits.defaults();
        ConnectionLimits.Timeouts times = usual.timeouts();
        return new ConnectionLimits(
                memoryBytes,
                usual.groupRequestBytes(),
                usual.inFlight(),
                memoryBytes,
                usual.replyMemoryBytes(),
                usual.connections(),
                new ConnectionLimits.Timeouts(
                        times.firstRequest(), request, times.idle(), times.drain(), times.staleAfter()));
    }

    private static byte[] frame(int acks, int correlationId, int bytes) {
        return RawClient.frame(ApiKeys.PRODUCE, VERSION, correlationId, produce(acks, bytes));
    }

    private static ByteBuffer body(int acks, int bytes) {
        return MessageUtil.toByteBufferAccessor(produce(acks, bytes), VERSION).buffer();
    }

    private static ProduceRequestData produce(int acks, int bytes) {
        byte[] records = new byte[bytes];
        new Random(bytes).nextBytes(records);
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks);
        request.topicData()
                .add(new TopicProduceData()
                        .setName("t")
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(records))))));
        return request;
    }
}
