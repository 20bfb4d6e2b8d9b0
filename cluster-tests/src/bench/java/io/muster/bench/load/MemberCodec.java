package io.muster.bench.load;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;
import org.jspecify.annotations.Nullable;

/** The heartbeats of one type of group. */
public interface MemberCodec {
    MemberCodec CONSUMER = new ConsumerMemberCodec(false);
    MemberCodec CONSUMER_BY_PATTERN = new ConsumerMemberCodec(true);
    MemberCodec STREAMS = new StreamsMemberCodec();
    List<MemberCodec> ALL = List.of(CONSUMER, STREAMS);

    int JOIN_EPOCH = 0;
    int LEAVE_EPOCH = -1;
    int REBALANCE_TIMEOUT_MILLIS = 300_000;

    /** @param owned the member's partitions; null if the coordinator knows them */
    record Request(
            String groupId,
            String memberId,
            int epoch,
            LoadTopic topic,
            @Nullable List<Integer> owned) {}

    /** @param assigned the member's partitions in ascending order; null if they are unchanged */
    record Response(Errors error, int epoch, @Nullable List<Integer> assigned, int intervalMillis) {}

    /** The type of group, as the tables name it. */
    String name();

    ApiKeys apiKey();

    ApiMessage encode(Request request);

    Response decode(Readable body, short version);
}
