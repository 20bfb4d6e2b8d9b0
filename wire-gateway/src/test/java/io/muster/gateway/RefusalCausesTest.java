package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.ClientRefusal;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

/** Kafka's responses have no field for a refusal's cause, so the gateway carries it beside them. */
final class RefusalCausesTest {
    private final Queue<RefusalCause> recorded = new ConcurrentLinkedQueue<>();
    private final NoGroups groups = new NoGroups() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            return CompletableFuture.completedFuture(new Response.Refused(
                    GroupError.GROUP_MAX_SIZE_REACHED, ServiceLimit.TENANT_LIMIT.withMessage("It is not (OVERLOAD).")));
        }

        @Override
        public void recordRefusal(ClientRefusal refusal) {
            recorded.add(refusal.client().cause());
        }
    };

    @Test
    void refusal_isRecordedWithItsCause_whateverItsWords() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, groups, config -> config);
                RawClient client = new RawClient(gateway.port(0))) {
            broker.allowsGroups();

            ask(client, SampleRequests.heartbeat("m", 1).setGroupId("a"));
            ask(
                    client,
                    new StreamsGroupHeartbeatRequestData()
                            .setGroupId("b")
                            .setMemberId("m")
                            .setMemberEpoch(1));
            ask(
                    client,
                    new StreamsGroupTopologyDescriptionUpdateRequestData()
                            .setGroupId("c")
                            .setMemberId("m"));

            assertThat(recorded).hasSize(3).containsOnly(ServiceLimit.TENANT_LIMIT);
        }
    }

    private static void ask(RawClient client, ApiMessage request) throws Exception {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        client.send(api, 0, 1, request).receive(api, 0);
    }
}
