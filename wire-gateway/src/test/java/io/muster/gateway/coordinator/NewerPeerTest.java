package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ServerInterceptors;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.CoordinatorClientConfig.NodeAddress;
import io.muster.rpc.CoordinatorService;
import io.muster.rpc.proto.Wire;
import io.muster.support.MusterVersion;
import io.muster.support.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real gateway and a real node, each of which takes the other for a newer release. */
class NewerPeerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Scheduler timer = new Scheduler("timer");
    private final ScriptedNode node = new ScriptedNode("one", timer);
    private final NewerRelease newer = new NewerRelease();
    private final OperationRecorder claims = new OperationRecorder();
    private ClusterCoordinator gateway;

    @BeforeEach
    void connect() {
        CoordinatorService service = new CoordinatorService(node.gateways, node, node.identity, node.server.loop());
        node.server.add(() -> ServerInterceptors.intercept(service, newer));
        List<NodeAddress> nodes = List.of(new NodeAddress("one", "localhost", node.server.port()));
        gateway = new ClusterCoordinator(
                new CoordinatorClientConfig(ScriptedNode.CLUSTER, "gateway", nodes, TIMEOUT, TIMEOUT, null),
                Optional.empty(),
                claims,
                new WatcherRecorder());
        await().atMost(TIMEOUT).until(() -> node.gateways.count() == 1);
        node.lead(1);
    }

    @AfterEach
    void firstStream_stillServes() {
        try {
            assertThat(delete("last")).succeedsWithin(TIMEOUT).isEqualTo(new Response.Done());
            assertThat(newer.streams).hasValue(1);
        } finally {
            gateway.close();
            node.server.close();
            timer.shutdownNow();
        }
    }

    @Test
    void unknownFieldsAndFrames_areSkippedBothWays() {
        assertThat(delete("a")).succeedsWithin(TIMEOUT).isEqualTo(new Response.Done());

        assertThat(node.submitted).containsExactly(new GroupCommand.Delete("a"));
        assertThat(node.gateways.versions()).isEqualTo(Map.of("gateway", MusterVersion.current()));
        assertThat(node.gateways.featureLevels()).isEqualTo(Map.of("gateway", FeatureLevel.SUPPORTED));
    }

    @Test
    void unknownCommand_isRefusedAlone() {
        newer.toNode = part -> {
            if (part instanceof Wire.Command.Builder command
                    && command.getGroupId().equals("new")) {
                command.clearCommand();
            }
        };

        List<CompletableFuture<Response>> answers =
                Stream.of("a", "new", "b").map(this::delete).toList();

        assertRefused(answers.get(1), "Node one is older than the gateway: unknown command.");
        assertThat(answers.get(2)).succeedsWithin(TIMEOUT).isEqualTo(new Response.Done());
        assertThat(node.submitted).extracting(Command::groupId).containsExactly("a", "b");
    }

    @Test
    void unknownRequest_isRefusedAlone() {
        newer.toNode = part -> {
            if (part instanceof Wire.Request.Builder request
                    && request.getCommand().getGroupId().equals("new")) {
                request.clearAsked();
            }
        };

        assertRefused(delete("new"), "Node one is older than the gateway: unknown request.");
    }

    @Test
    void unknownAnswer_failsItsRequestOnly() {
        newer.toGateway = part -> {
            if (part instanceof Wire.Reply.Builder reply && node.submitted.size() == 1) {
                reply.clearAnswer();
            }
        };

        assertRefused(delete("a"), "The node speaks a newer version: unknown response");
    }

    @Test
    void unknownClaimOperation_isReportedAsFailed() {
        newer.toGateway = part -> {
            if (part instanceof Wire.ClaimOperation.Builder operation) {
                operation.clearOperation();
            }
        };

        assertThat(firstOutcomeOfAClaim())
                .isEqualTo(
                        new BrokerOutcome.Unavailable("the gateway is older than the node: unknown broker operation"));
        assertThat(claims.tasks).isEmpty();
    }

    @Test
    void unknownClaimOutcome_countsAsFailed() {
        newer.toNode = part -> {
            if (part instanceof Wire.ClaimOutcome.Builder outcome) {
                outcome.clearOutcome();
            }
        };

        assertThat(firstOutcomeOfAClaim())
                .isEqualTo(new BrokerOutcome.Unavailable("the node is older than the gateway: unknown broker outcome"));
    }

    private CompletableFuture<Response> delete(String groupId) {
        return gateway.submit(new GroupCommand.Delete(groupId));
    }

    private BrokerOutcome firstOutcomeOfAClaim() {
        List<BrokerOutcome> outcomes = new CopyOnWriteArrayList<>();
        node.gateways.brokerOperations().start("g", new BrokerOperation.Join(1_000), outcomes::add);
        await().atMost(TIMEOUT).until(() -> !outcomes.isEmpty());
        return outcomes.get(0);
    }

    private static void assertRefused(CompletableFuture<Response> answer, String message) {
        assertThat(answer)
                .succeedsWithin(TIMEOUT)
                .isEqualTo(new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, message));
    }
}
