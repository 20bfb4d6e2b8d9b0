package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;

/** A client's request that is written again for the broker. */
class KafkaFramesTest {
    private static final int FLEXIBLE = 5;
    private static final int NOT_FLEXIBLE = 3;

    @Test
    void request_withUnknownTagsInOrder_keepsThem() throws MalformedRequestException {
        assertThat(rewritten(leave(0, 2), FLEXIBLE)).isEqualTo(leave(0, 2));
    }

    @Test
    void request_withUnknownTagsOutOfOrderOrRepeated_isWrittenWithoutThem() throws MalformedRequestException {
        assertThat(rewritten(leave(2, 0), FLEXIBLE)).isEqualTo(leave());
        assertThat(rewritten(leave(2, 2), FLEXIBLE)).isEqualTo(leave());
    }

    @Test
    void request_inAVersionWithoutTags_isWrittenWithoutThem() throws MalformedRequestException {
        assertThat(rewritten(leave(0, 2), NOT_FLEXIBLE)).isEqualTo(leave());
    }

    private static LeaveGroupRequestData leave(int... tags) {
        MemberIdentity member = new MemberIdentity().setMemberId("m");
        for (int tag : tags) {
            member.unknownTaggedFields().add(new RawTaggedField(tag, new byte[1]));
        }
        LeaveGroupRequestData leave = new LeaveGroupRequestData().setGroupId("g");
        leave.members().add(member);
        return leave;
    }

    private static LeaveGroupRequestData rewritten(LeaveGroupRequestData leave, int version)
            throws MalformedRequestException {
        ByteBuffer frame = KafkaFrames.request(ApiKeys.LEAVE_GROUP, (short) version, "client", 1, leave);
        return KafkaRequest.parse(frame.position(KafkaFrames.LENGTH_BYTES)).body(LeaveGroupRequestData.class);
    }
}
