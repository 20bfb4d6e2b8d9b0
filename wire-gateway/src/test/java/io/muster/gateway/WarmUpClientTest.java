package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** What a gateway's warm-up asks of the coordinator and the broker. */
final class WarmUpClientTest {
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private final AtomicInteger permissionChecks = new AtomicInteger();
    private final NoGroups groups = new NoGroups() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            commands.add(command);
            return super.submit(command);
        }
    };

    @Test
    void warmUp_sendsHeartbeatsOfBothTypes_andNeverJoins() throws Exception {
        warmUp(Errors.UNKNOWN_MEMBER_ID);

        assertThat(commands)
                .hasSize(WarmUpClient.CONNECTIONS + 1)
                .hasAtLeastOneElementOfType(StreamsHeartbeat.class)
                .allMatch(command -> command instanceof MemberHeartbeat heartbeat && !heartbeat.joins());
    }

    @Test
    void warmUp_thatIsDenied_asksOnlyOnce() throws Exception {
        warmUp(Errors.GROUP_AUTHORIZATION_FAILED);

        assertThat(permissionChecks).hasValue(1);
        assertThat(commands).isEmpty();
    }

    private void warmUp(Errors permission) throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, config -> config)) {
            broker.answers(ApiKeys.LIST_OFFSETS, request -> Optional.of(new ListOffsetsResponseData()));
            broker.answers(
                    ApiKeys.DESCRIBE_GROUPS,
                    request -> Optional.of(new DescribeGroupsResponseData()
                            .setGroups(
                                    List.of(new DescribeGroupsResponseData.DescribedGroup().setGroupState("Dead")))));
            broker.answers(ApiKeys.HEARTBEAT, request -> {
                permissionChecks.incrementAndGet();
                return Optional.of(new HeartbeatResponseData().setErrorCode(permission.code()));
            });
            gateway.gateway().warmUp();
        }
    }
}
