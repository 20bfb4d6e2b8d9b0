package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.junit.jupiter.api.Test;

class OldCommitsTest {
    /** Member m of group g commits offset 7 of partition 2 of topic t, in generation 5 and with the timestamp 9. */
    private static final String REQUEST =
            "0008 0001 00000001 ffff 000167 00000005 00016d 00000001 000174 00000001 00000002 0000000000000007 0000000000000009 ffff";

    @Test
    void commit_ofVersion1_isReadAsVersion2() throws MalformedRequestException {
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition()
                .setPartitionIndex(2)
                .setCommittedOffset(7)
                .setCommittedMetadata(null);
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName("t")
                .setPartitions(List.of(partition));

        assertThat(read(REQUEST))
                .isEqualTo(new OffsetCommitRequestData()
                        .setGroupId("g")
                        .setMemberId("m")
                        .setGenerationIdOrMemberEpoch(5)
                        .setTopics(List.of(topic)));
    }

    @Test
    void commit_withFewerPartitionsThanItSays_isMalformed() {
        assertThatThrownBy(() -> read(REQUEST.replace("74 00000001", "74 7fffffff")))
                .isInstanceOf(MalformedRequestException.class);
    }

    private static OffsetCommitRequestData read(String hex) throws MalformedRequestException {
        return KafkaRequest.parse(ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))))
                .body(OffsetCommitRequestData.class);
    }
}
