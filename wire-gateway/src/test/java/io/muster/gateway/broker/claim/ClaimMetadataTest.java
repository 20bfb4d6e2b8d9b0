package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimMetadataTest {
    private static final ClaimMarks MARKS = new ClaimMarks("now", List.of("before", "now"), false);
    private static final ClaimSubscription TWO = ClaimSubscription.of(List.of("t", "u"));

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "AAAAAAAAAAAAAAAAAAAAAA"})
    void metadata_namesItsTopicsAsVersionZero_butIsNoSubscriptionOfItsOwnVersion(String mark) {
        byte[] metadata = ClaimMetadata.of(mark, TWO);

        assertThat(ConsumerProtocol.deserializeSubscription(
                                ByteBuffer.wrap(metadata).position(Short.BYTES), (short) 0)
                        .topics())
                .containsExactly("t", "u");
        assertThatThrownBy(() -> ConsumerProtocol.deserializeConsumerProtocolSubscription(ByteBuffer.wrap(metadata)))
                .isInstanceOf(SchemaException.class);
        assertThat(ClaimMetadata.markIn(metadata)).isEqualTo(mark);
        assertThat(ClaimMetadata.subscriptionIn(metadata)).isEqualTo(TWO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "AAAAAAAAAAAAAAAAAAAAAA"})
    void metadataForAllTopics_isNoSubscription_andSaysSoAsBrokersExpect(String mark) {
        assertThatThrownBy(() -> ConsumerProtocol.deserializeSubscription(
                        ByteBuffer.wrap(ClaimMetadata.of(mark, ClaimSubscription.ALL))))
                .isInstanceOf(SchemaException.class);
        assertThatThrownBy(() -> ConsumerProtocol.deserializeConsumerProtocolSubscription(
                        ByteBuffer.wrap(ClaimMetadata.of(mark, ClaimSubscription.ALL))))
                .isInstanceOf(SchemaException.class);
        assertThat(ClaimMetadata.markIn(ClaimMetadata.of(mark, ClaimSubscription.ALL)))
                .isEqualTo(mark);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "AAAAAAAAAAAAAAAAAAAAAA"})
    void metadataForAllTopics_isNoSubscription_toABrokerThatReadsOnlyTheTopics(String mark) {
        ByteBuffer metadata = ByteBuffer.wrap(ClaimMetadata.of(mark, ClaimSubscription.ALL));

        assertThatThrownBy(() -> {
                    metadata.getShort();
                    for (int topics = metadata.getInt(); topics > 0; topics--) {
                        metadata.get(new byte[metadata.getShort()]);
                    }
                })
                .isInstanceOf(BufferUnderflowException.class);
    }

    /** Releases up to d3dc0ef7 write the first form, and read all after the eighth byte. */
    @Test
    void mark_isWhereOlderReleasesHaveIt() {
        assertThat(ClaimMetadata.markIn(new byte[] {0, 0, 0, 0, 0, 1, 0, 2, 'a', 'b'}))
                .isEqualTo("ab");
        assertThat(ClaimMetadata.of("ab", ClaimSubscription.ALL))
                .isEqualTo(new byte[] {0, 0, 0, 0, 0, 2, 0, 2, 'a', 'b'});
    }

    @Test
    void foreignClaim_isAMemberOfOurNameWithAMarkThatTheLogDoesNotKnow() {
        assertThat(foreignMark(member("muster-a", "x", "other"), "")).contains("other");
        assertThat(foreignMark(member("muster-a", "x", "before"), "")).isEmpty();
        assertThat(foreignMark(member("muster-a", "x", ""), "")).isEmpty();
        assertThat(foreignMark(member("muster-b", "x", "other"), "")).isEmpty();
    }

    @Test
    void foreignClaim_isNotTheMemberThatIsRecordedAsOurs() {
        assertThat(foreignMark(member("muster-a", "x", "long-forgotten"), "x")).isEmpty();
    }

    private static Optional<String> foreignMark(DescribedGroupMember member, String memberId) {
        return ClaimMetadata.foreignMark(new DescribedGroup().setMembers(List.of(member)), "muster-a", memberId, MARKS);
    }

    private static DescribedGroupMember member(String instanceId, String memberId, String mark) {
        return new DescribedGroupMember()
                .setGroupInstanceId(instanceId)
                .setMemberId(memberId)
                .setMemberMetadata(ClaimMetadata.of(mark, TWO));
    }
}
