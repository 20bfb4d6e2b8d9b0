package io.muster.bench.load;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/** Makes each consumer a static member, whose instance id is its member id. */
public final class StaticMemberCodec implements MemberCodec {
    @Override
    public String name() {
        return CONSUMER.name();
    }

    @Override
    public ApiKeys apiKey() {
        return CONSUMER.apiKey();
    }

    @Override
    public ApiMessage encode(MemberCodec.Request request) {
        return ((ConsumerGroupHeartbeatRequestData) CONSUMER.encode(request)).setInstanceId(request.memberId());
    }

    @Override
    public MemberCodec.Response decode(Readable body, short version) {
        return CONSUMER.decode(body, version);
    }
}
