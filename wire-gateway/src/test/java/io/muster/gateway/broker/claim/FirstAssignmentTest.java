package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.ClaimSubscription.Coverage;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.coordinator.OperationExecutor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the claim's first JoinGroup and SyncGroup name, and what the leader is told of it. */
final class FirstAssignmentTest {
    private static final Map<String, Integer> PARTITIONS = Map.of("orders", 3);
    private static final ClaimSubscription TOPICS = ClaimSubscription.of(List.of("orders"));

    private final List<ClaimSubscription> subscribed = new CopyOnWriteArrayList<>();
    private final List<Map<String, Integer>> assigned = new CopyOnWriteArrayList<>();
    private final StandInBroker broker;
    private final BrokerClient client;
    private volatile boolean refusesPartitions;
    private volatile boolean replacesMember;

    FirstAssignmentTest() throws IOException {
        broker = new StandInBroker();
        client = new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()));
        Node node = new Node(1, "127.0.0.1", broker.port());
        broker.answers(
                ApiKeys.FIND_COORDINATOR,
                request -> Optional.of(new FindCoordinatorResponseData()
                        .setCoordinators(
                                List.of(FindCoordinatorResponse.prepareCoordinatorResponse(Errors.NONE, "g", node)))));
        broker.answers(
                ApiKeys.DESCRIBE_GROUPS,
                request -> Optional.of(new DescribeGroupsResponseData()
                        .setGroups(List.of(new DescribedGroup()
                                .setGroupId("g")
                                .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                                .setErrorMessage("Group g not found.")))));
        broker.answers(ApiKeys.JOIN_GROUP, request -> Optional.of(onJoin(request.body(JoinGroupRequestData.class))));
        broker.answers(ApiKeys.SYNC_GROUP, request -> Optional.of(onSync(request.body(SyncGroupRequestData.class))));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Test
    void join_ofAnAbsentGroup_namesItsTopicsAndPartitions() throws Exception {
        BrokerOutcome.Joined joined = join();

        assertThat(subscribed).containsExactly(TOPICS);
        assertThat(assigned).isEqualTo(List.of(PARTITIONS));
        assertThat(joined.assigned()).isTrue();
        assertThat(joined.coverage()).isEqualTo(Coverage.EXACT);
    }

    @Test
    void join_whoseAssignmentIsTooLarge_fallsBackToNoPartitions() throws Exception {
        refusesPartitions = true;

        BrokerOutcome.Joined joined = join();

        assertThat(subscribed).containsExactly(TOPICS, TOPICS);
        assertThat(assigned).isEqualTo(List.of(PARTITIONS, Map.of()));
        assertThat(joined.assigned()).isFalse();
    }

    @Test
    void join_thatReplacesOurMember_promisesNothing() throws Exception {
        replacesMember = true;

        BrokerOutcome.Joined joined = join();

        assertThat(joined.assigned()).isFalse();
        assertThat(joined.coverage()).isEqualTo(Coverage.UNKNOWN);
    }

    private BrokerOutcome.Joined join() throws Exception {
        BrokerOperation join = new BrokerOperation.Join(60_000, false, new TreeMap<>(PARTITIONS), TOPICS, 0);
        CompletableFuture<BrokerOutcome> outcome = new CompletableFuture<>();
        try (BrokerOperationExecutor claims = new BrokerOperationExecutor(client, 1)) {
            claims.start(
                    new OperationExecutor.Task("g", join, new ClaimMarks("mark", List.of("mark"), false)),
                    () -> false,
                    outcome::complete);
            return (BrokerOutcome.Joined) outcome.get(30, TimeUnit.SECONDS);
        }
    }

    private ApiMessage onJoin(JoinGroupRequestData request) {
        subscribed.add(ClaimMetadata.subscriptionIn(
                request.protocols().iterator().next().metadata()));
        return new JoinGroupResponseData()
                .setMemberId("m")
                .setLeader("m")
                .setGenerationId(subscribed.size())
                .setSkipAssignment(replacesMember);
    }

    private ApiMessage onSync(SyncGroupRequestData request) {
        byte[] assignment = request.assignments().get(0).assignment();
        Map<String, Integer> partitions =
                ClaimAssignment.parse(assignment).orElseThrow().partitionCounts();
        assigned.add(partitions);
        return refusesPartitions && !partitions.isEmpty()
                ? new SyncGroupResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code())
                : new SyncGroupResponseData().setAssignment(assignment);
    }
}
