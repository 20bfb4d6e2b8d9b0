package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.core.message.ObservedGroup;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.coordinator.ObservedGroups;
import io.muster.gateway.frame.ClientMemory;
import io.muster.gateway.frame.DecodedRequestMemory;
import io.muster.gateway.frame.ReplyMemory;
import io.muster.gateway.frame.RequestMemory;
import io.muster.gateway.kafka.permissions.PermissionMemory;
import io.muster.gateway.message.EmbeddedBytes;
import io.muster.gateway.message.KafkaFrames;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** Large requests at a gateway that listens. Muster owns the group "owned". */
class RequestSizesTest {
    private static final int MAX = MessageSizeLimits.DEFAULT.clientRequestBytes();
    private static final int GENERATION = 3;

    private final ObservedGroups observed = new ObservedGroups(System::nanoTime);
    private final Coordinator groups = new NoGroups() {
        @Override
        public boolean owns(String groupId) {
            return groupId.equals("owned");
        }

        @Override
        public ObservedGroups observedGroups() {
            return observed;
        }
    };

    @Test
    void largeJoinAndSync_passForTheBrokersGroups_andCloseTheConnectionForMusters() throws Exception {
        try (StandInBroker broker = classicBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, config -> config);
                RawClient theirs = new RawClient(gateway.port(0));
                RawClient joining = new RawClient(gateway.port(0));
                RawClient syncing = new RawClient(gateway.port(0))) {
            // When
            ApiMessage joined = theirs.send(join("theirs", MAX + 1)).receive(ApiKeys.JOIN_GROUP, 5);
            ApiMessage synced = theirs.send(sync("theirs", MAX + 1)).receive(ApiKeys.SYNC_GROUP, 3);

            // Then
            assertThat(((JoinGroupResponseData) joined).generationId()).isEqualTo(GENERATION);
            assertThat(((SyncGroupResponseData) synced).errorCode()).isZero();
            assertThat(observed.of("theirs").members())
                    .containsExactly(new ObservedGroup.Member("m", GENERATION, null, Partitions.of("t", 0), false));
            assertThat(joining.send(join("owned", MAX + 1)).isClosed()).isTrue();
            assertThat(syncing.send(sync("owned", MAX + 1)).isClosed()).isTrue();

            // When
            theirs.send(join("theirs", MAX)).receive();

            // Then
            assertThat(observed.of("theirs").members().get(0).subscription()).isNotNull();
        }
    }

    @Test
    void metadata_forAHundredThousandTopics_passes() throws Exception {
        // Given
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(IntStream.range(0, 100_000)
                        .mapToObj(i -> new MetadataRequestData.MetadataRequestTopic().setName("t".repeat(40) + i))
                        .toList());
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, config -> config);
                RawClient client = new RawClient(gateway.port(0))) {
            // When
            ApiMessage answer = client.send(ApiKeys.METADATA, 12, 1, request).receive(ApiKeys.METADATA, 12);

            // Then
            assertThat(((MetadataResponseData) answer).brokers().find(0).port()).isEqualTo(gateway.port(0));
        }
    }

    @Test
    void frame_beforeTheLogin_isRefusedAtItsLength() {
        // Given
        int max = ClientLimit.REQUEST_BYTES_BEFORE_LOGIN.max();

        // Then
        assertThat(beginFrame(max, false)).isTrue();
        assertThat(beginFrame(max + 1, true)).isTrue();
        assertThatThrownBy(() -> beginFrame(max + 1, false)).isInstanceOf(CorruptedFrameException.class);
    }

    /** Whether the channel is still open. */
    private static boolean beginFrame(int size, boolean loggedIn) {
        ClientMemory frames = new ClientMemory(
                ConnectionLimits.defaults(),
                new RequestMemory(MAX, System::nanoTime),
                DecodedRequestMemory.ofHeap(),
                PermissionMemory.ofHeap(),
                new ReplyMemory(MAX, System::nanoTime));
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(frames.requestsOf(channel, () -> loggedIn));
        try {
            channel.writeInbound(Unpooled.buffer().writeInt(size));
            return channel.isOpen();
        } finally {
            channel.finishAndReleaseAll();
        }
    }

    private static StandInBroker classicBroker() throws IOException {
        StandInBroker broker = new StandInBroker();
        broker.answers(
                ApiKeys.JOIN_GROUP,
                request ->
                        Optional.of(new JoinGroupResponseData().setMemberId("m").setGenerationId(GENERATION)));
        broker.answers(
                ApiKeys.SYNC_GROUP,
                request -> Optional.of(new SyncGroupResponseData().setAssignment(EmbeddedBytes.assignment(0, 0))));
        return broker;
    }

    private static byte[] join(String groupId, int size) {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setSessionTimeoutMs(60_000)
                .setProtocolType("consumer");
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(EmbeddedBytes.subscription(3)));
        return padded(RawClient.frame(ApiKeys.JOIN_GROUP, 5, 1, join), size);
    }

    private static byte[] sync(String groupId, int size) {
        SyncGroupRequestData sync =
                new SyncGroupRequestData().setGroupId(groupId).setMemberId("m").setGenerationId(GENERATION);
        return padded(RawClient.frame(ApiKeys.SYNC_GROUP, 3, 1, sync), size);
    }

    private static byte[] padded(byte[] frame, int size) {
        return ByteBuffer.wrap(Arrays.copyOf(frame, KafkaFrames.LENGTH_BYTES + size))
                .putInt(size)
                .array();
    }
}
