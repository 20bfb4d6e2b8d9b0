package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.gateway.message.EmbeddedProtocol.Assignment;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedProtocolTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void subscription_ofEachVersion_hasWhatThatVersionSays(int version) {
        // When
        ClassicSubscription read = EmbeddedProtocol.subscription(join(EmbeddedBytes.subscription(version, 2)));

        // Then
        assertThat(read)
                .isEqualTo(new ClassicSubscription(
                        new ClassicProfile(10_000, List.of("range", "other"), version),
                        20_000,
                        List.of("t"),
                        version < 3 ? null : "r",
                        version < 1 ? Partitions.none() : Partitions.of("t", 2)));
    }

    @Test
    void subscription_ofVersion1WithTheFieldsOfVersion0_isRead() {
        byte[] ofKafkaGo = EmbeddedBytes.subscription(0);
        ofKafkaGo[1] = 1;

        assertThat(EmbeddedProtocol.subscription(join(ofKafkaGo)).topics()).containsExactly("t");
    }

    @Test
    void subscription_ofAFutureVersion_isReadAsTheNewestKnownOne() {
        // Given
        byte[] known = EmbeddedBytes.subscription(3, 2);
        byte[] future = Arrays.copyOf(known, known.length + 4);
        future[1] = 9;

        // Then
        assertThat(EmbeddedProtocol.subscription(join(future)).owned()).isEqualTo(Partitions.of("t", 2));
    }

    @Test
    void subscription_withoutARebalanceTimeout_hasTheSessionTimeoutForIt() {
        // Given
        JoinGroupRequestData join = join(EmbeddedBytes.subscription(0)).setRebalanceTimeoutMs(-1);

        // Then
        assertThat(EmbeddedProtocol.subscription(join).rebalanceTimeoutMillis()).isEqualTo(10_000);
    }

    @Test
    void subscription_ofAJoinWithoutProtocols_isMalformed() {
        // Then
        assertThat(EmbeddedProtocol.subscription(new JoinGroupRequestData())
                        .profile()
                        .version())
                .isNegative();
    }

    /** Half a version, a negative one, a missing topic, a null list, and lengths far beyond the bytes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "00",
                "ffff00000000ffffffff",
                "000300000001",
                "0000ffffffffffffffff",
                "00007fffffff",
                "0000000000007fffffff"
            })
    void bytes_thatAreMalformed_areNeitherSubscriptionNorAssignment(String hex) {
        // Given
        byte[] bytes = HexFormat.of().parseHex(hex);

        // When
        ClassicSubscription read = EmbeddedProtocol.subscription(join(bytes));

        // Then
        assertThat(read.profile()).isEqualTo(new ClassicProfile(10_000, List.of("range", "other"), -1));
        assertThat(read.topics()).isEmpty();
        assertThat(EmbeddedProtocol.assignment(bytes)).isEmpty();
    }

    @Test
    void assignment_ofNoBytes_hasNoPartitions() {
        // Then
        assertThat(EmbeddedProtocol.assignment(new byte[0])).contains(new Assignment(Partitions.none(), false));
    }

    @Test
    void assignment_hasUserDataOnlyIfThereAreBytesOfIt() {
        // Then
        assertThat(EmbeddedProtocol.assignment(EmbeddedBytes.assignment(0, 1)))
                .contains(new Assignment(Partitions.of("t", 1), false));
        assertThat(EmbeddedProtocol.assignment(EmbeddedBytes.assignment(1, 1)))
                .contains(new Assignment(Partitions.of("t", 1), true));
    }

    @Test
    void assignment_withNegativeAndRepeatedPartitions_hasEachRealOneOnce() {
        // Then
        assertThat(EmbeddedProtocol.assignment(EmbeddedBytes.assignment(0, 3, -1, 3, 0)))
                .contains(new Assignment(Partitions.of("t", 0, 3), false));
        assertThat(EmbeddedProtocol.assignment(EmbeddedBytes.assignment(0, -1)))
                .contains(new Assignment(Partitions.none(), false));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "3, 3", "9, 3"})
    void bytesOf_anAssignment_areReadByTheJavaConsumer(int asked, short written) {
        // When
        byte[] bytes = EmbeddedProtocol.bytesOf(Partitions.of("t", 0, 2), asked);

        // Then
        assertThat(ConsumerProtocol.deserializeVersion(ByteBuffer.wrap(bytes))).isEqualTo(written);
        assertThat(ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(bytes))
                        .partitions())
                .containsExactly(new TopicPartition("t", 0), new TopicPartition("t", 2));
    }

    private static JoinGroupRequestData join(byte[] metadata) {
        JoinGroupRequestData join =
                new JoinGroupRequestData().setSessionTimeoutMs(10_000).setRebalanceTimeoutMs(20_000);
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(metadata));
        join.protocols().add(new JoinGroupRequestProtocol().setName("other"));
        return join;
    }
}
