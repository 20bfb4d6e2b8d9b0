package io.muster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.member.ClientInfo;
import io.muster.runtime.SampleHeartbeats;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeartbeatCodecTest {
    @ParameterizedTest
    @CsvSource({"User:alice, User:alice", "'', /10.0.0.1"})
    void tenant_isThePrincipalThatTheGatewaySends_orElseTheHost(String principal, String tenant) {
        Sender sender = new Sender("g", "m", 0, null, null, -1, new ClientInfo("c", "/10.0.0.1"), 1, principal);
        ConsumerHeartbeat consumer =
                SampleHeartbeats.join("g", "m").withSender(sender).asKeepAlive();
        StreamsHeartbeat streams =
                SampleHeartbeats.streams("g", "m", 0, "t").withSender(sender).asKeepAlive();

        assertThat(HeartbeatCodec.decode("g", HeartbeatCodec.encode(consumer)).tenant())
                .isEqualTo(tenant);
        assertThat(HeartbeatCodec.decode("g", HeartbeatCodec.encode(streams)).tenant())
                .isEqualTo(tenant);
    }
}
