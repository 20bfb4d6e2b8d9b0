package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.topic.TopicInfo;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.claim.BrokerOperationExecutor;
import io.muster.gateway.broker.metadata.BrokerGroupReader;
import io.muster.gateway.broker.metadata.BrokerRefresh;
import io.muster.gateway.broker.metadata.BrokerWatch;
import io.muster.gateway.broker.metadata.ControllerTopicCreator;
import io.muster.gateway.broker.metadata.GroupOffsets;
import io.muster.gateway.broker.metadata.TopicPoller;
import io.muster.gateway.config.BrokerWatchConfig;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.coordinator.OperationExecutor;
import io.muster.gateway.coordinator.TopicLease;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.UpstreamVersions;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.runtime.port.TopicReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 0 is the only bootstrap server, and fails in various ways. Broker 1 has the topic, the group and the controller. */
class KnownBrokersTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Partitions<String> PARTITION = Partitions.copyOf(Map.of("t", List.of(0)));

    private final StandInBroker first = new StandInBroker();
    private final StandInBroker second = new StandInBroker();
    private final Map<Integer, Integer> listed = new ConcurrentSkipListMap<>(Map.of(0, first.port(), 1, second.port()));
    private final List<Boolean> answered = new CopyOnWriteArrayList<>();
    private final Path file;
    private final UpstreamConfig config;
    private final BrokerClient client;
    private final KnownBrokers known;
    private volatile Set<Integer> unreachable = Set.of();

    KnownBrokersTest(@TempDir Path directory) throws IOException {
        file = directory.resolve("brokers");
        config = new UpstreamConfig(
                List.of("127.0.0.1:" + first.port()),
                "test",
                Map.of(),
                Set.of(),
                new BrokerWatchConfig(Duration.ofMillis(50), Duration.ofHours(1), Optional.of(file)));
        client = new BrokerClient(config);
        known = client.brokers();
        for (StandInBroker broker : List.of(first, second)) {
            teach(broker, ApiKeys.METADATA, () -> metadata(topic()));
            teach(broker, ApiKeys.FIND_COORDINATOR, () -> coordinator(Errors.NONE));
        }
        teach(second, ApiKeys.HEARTBEAT, HeartbeatResponseData::new);
        teach(second, ApiKeys.CREATE_TOPICS, CreateTopicsResponseData::new);
        teach(
                second,
                ApiKeys.OFFSET_FETCH,
                () -> new OffsetFetchResponseData().setGroups(List.of(new OffsetFetchResponseGroup().setGroupId("g"))));
        teach(
                second,
                ApiKeys.LIST_OFFSETS,
                () -> new ListOffsetsResponseData()
                        .setTopics(List.of(new ListOffsetsTopicResponse()
                                .setName("t")
                                .setPartitions(List.of(new ListOffsetsPartitionResponse().setOffset(7))))));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        first.close();
        second.close();
    }

    @Test
    void everyCall_outlivesTheBootstrapServer_andARestartWithoutIt() throws Exception {
        // Given
        learnTheBrokers();

        // When
        first.close();

        // Then
        assertEveryCallWorks(client);
        try (BrokerClient restarted = new BrokerClient(config)) {
            assertEveryCallWorks(restarted);
        }
        answered.clear();
        try (BrokerClient restarted = new BrokerClient(config);
                BrokerWatch watch = watch(restarted)) {
            await().atMost(LIMIT).until(watch.start()::isDone);
            assertThat(answered).containsOnly(true);
        }
    }

    @Test
    void processWithoutAGateway_learnsTheBrokersToo() throws Exception {
        // Given
        BrokerRefresh refresh = new BrokerRefresh(client);
        try (refresh) {
            until(() -> Files.exists(file));
        }

        // When
        first.close();

        // Then
        assertEveryCallWorks(client);
    }

    @Test
    void startingBroker_thatNamesNoBroker_isPassedOver() throws Exception {
        // Given
        learnTheBrokers();

        // When
        teach(first, ApiKeys.METADATA, () -> {
            MetadataResponseData empty = metadata(denied());
            empty.brokers().clear();
            return empty;
        });

        // Then
        assertEveryCallWorks(client);
    }

    @Test
    void brokerOfAnotherCluster_isIgnored() throws Exception {
        learnTheBrokers();

        teach(
                first,
                ApiKeys.METADATA,
                () -> metadata(topic().setTopicId(new Uuid(9, 9))).setClusterId("red"));

        assertThat(firstReport(client).present()).extracting(TopicInfo::id).containsExactly(new UUID(1, 1));
    }

    @Test
    void topic_isAbsentOnlyIfASecondBrokerAgrees_orNoneAnswers() throws Exception {
        // Given
        learnTheBrokers();

        // When one lags
        teach(first, ApiKeys.METADATA, () -> metadata(denied()));

        // Then
        TopicReport report = firstReport(client);
        assertThat(report.absent()).isEmpty();
        assertThat(report.present()).hasSize(1);

        // When
        teach(second, ApiKeys.METADATA, () -> metadata(denied()));

        // Then
        assertThat(firstReport(client).absent()).containsExactly("t");
        second.close();
        assertThat(firstReport(client).absent()).containsExactly("t");
    }

    @Test
    void claim_isRetriedAtAnotherBroker_ifOneKnowsNoCoordinator() throws Exception {
        learnTheBrokers();
        teach(first, ApiKeys.FIND_COORDINATOR, () -> coordinator(Errors.COORDINATOR_NOT_AVAILABLE));

        try (BrokerOperationExecutor claims = new BrokerOperationExecutor(client, 1)) {
            assertThat(heartbeat(claims)).isInstanceOf(BrokerOutcome.Unavailable.class);
            assertThat(heartbeat(claims)).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
        }
    }

    @Test
    void lagOfAGroupWithoutCoordinator_marksNoBrokerAsFailed() throws Exception {
        learnTheBrokers();
        GroupOffsets lag = new GroupOffsets(client);
        teach(first, ApiKeys.FIND_COORDINATOR, () -> coordinator(Errors.COORDINATOR_NOT_AVAILABLE));
        assertThat(lag.read("g", PARTITION).get(30, TimeUnit.SECONDS).partitions())
                .hasSize(1);

        for (Errors error : List.of(Errors.COORDINATOR_NOT_AVAILABLE, Errors.GROUP_AUTHORIZATION_FAILED)) {
            teach(second, ApiKeys.FIND_COORDINATOR, () -> coordinator(error));
            assertThat(lag.read("g", PARTITION))
                    .failsWithin(LIMIT)
                    .withThrowableThat()
                    .withMessageContaining(error.name());
            assertThat(known.answering()).hasSize(2);
        }
    }

    @Test
    void runningGroups_areListedAtTheirCoordinator_andAreNoneIfItIsDown() throws Exception {
        // Given
        teach(
                second,
                ApiKeys.LIST_GROUPS,
                () -> new ListGroupsResponseData()
                        .setGroups(List.of(
                                new ListedGroup().setGroupId("g").setGroupState("Stable"),
                                new ListedGroup().setGroupId("idle").setGroupState("Empty"),
                                new ListedGroup().setGroupId("unasked").setGroupState("Stable"))));
        VirtualBrokers ports = ports();
        ports.learn(0, "127.0.0.1", first.port());
        BrokerGroupReader reader = new BrokerGroupReader(client, ports);

        // Then
        assertThat(reader.running(Set.of("g", "idle"), 0).get(30, TimeUnit.SECONDS))
                .containsExactly("g");
        second.close();
        assertThat(reader.running(Set.of("g"), 0).get(30, TimeUnit.SECONDS)).isEmpty();
    }

    @Test
    void brokerThatFailed_isAskedLast_untilItAnswers() {
        // No watch runs, because its calls report their own failures and answers even after it is closed.
        Map<Integer, BrokerAddress> brokers = Map.of(
                0, new BrokerAddress("127.0.0.1", first.port()), 1, new BrokerAddress("127.0.0.1", second.port()));
        known.update(new ClusterView("test", brokers, Map.of(), new ApiVersionsResponseData()), brokers);
        Node broker = known.candidates().get(0);

        known.onFailure(broker);
        assertThat(known.candidates(0)).endsWith(broker).hasSize(3);

        known.onAnswer(broker);
        assertThat(known.candidates(0)).startsWith(broker);
    }

    @Test
    void check_fails_whileOnlyTheBootstrapAddressAnswers() throws Exception {
        // Given
        second.close();
        listed.remove(0);

        try (BrokerWatch watch = watch(client)) {
            // When
            watch.start().get(30, TimeUnit.SECONDS);

            // Then
            assertThat(answered).containsOnly(false);
            listed.put(1, first.port());
            until(() -> answered.contains(true));
        }
    }

    @Test
    void listedBroker_thatDoesNotAnswer_isReported_untilTheClusterDropsIt() throws Exception {
        try (BrokerWatch watch = watch(client)) {
            watch.start().get(30, TimeUnit.SECONDS);

            second.close();
            until(() -> unreachable.equals(Set.of(1)));

            listed.remove(1);
            until(() -> unreachable.isEmpty());
        }
    }

    private void assertEveryCallWorks(BrokerClient brokers) throws Exception {
        assertThat(firstReport(brokers).present()).extracting(TopicInfo::name).containsExactly("t");
        try (BrokerOperationExecutor claims = new BrokerOperationExecutor(brokers, 1)) {
            GroupOffsets ends = new GroupOffsets(brokers);
            GroupOffsets lag = new GroupOffsets(brokers);
            ControllerTopicCreator controller = new ControllerTopicCreator(brokers);
            assertThat(heartbeat(claims)).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
            assertThat(ends.read(PARTITION).get(30, TimeUnit.SECONDS))
                    .extracting("offset")
                    .containsExactly(7L);
            assertThat(lag.read("g", PARTITION).get(30, TimeUnit.SECONDS).partitions())
                    .hasSize(1);
            assertThat(controller.create(new CreateTopicsRequestData())).succeedsWithin(LIMIT);
        }
    }

    private TopicReport firstReport(BrokerClient brokers) throws InterruptedException {
        BlockingQueue<TopicReport> reports = new LinkedBlockingQueue<>();
        try (TopicPoller poller = new TopicPoller(brokers, TimeUnit.DAYS.toMillis(1))) {
            poller.watch(new TopicLease("node1", 0, 1), Set.of("t"), reports::add);
            return Optional.ofNullable(reports.poll(30, TimeUnit.SECONDS)).orElseThrow();
        }
    }

    private static BrokerOutcome heartbeat(BrokerOperationExecutor claims) throws Exception {
        CompletableFuture<BrokerOutcome> outcome = new CompletableFuture<>();
        BrokerOperation heartbeat = new BrokerOperation.Heartbeat(new ClaimIdentity("m", 1));
        claims.start(new OperationExecutor.Task("g", heartbeat, ClaimMarks.NONE), () -> false, outcome::complete);
        return outcome.get(30, TimeUnit.SECONDS);
    }

    /** Closing the watch can fail a call, which would change the order of the brokers. */
    private void learnTheBrokers() throws Exception {
        try (BrokerWatch watch = watch(client)) {
            watch.start().get(30, TimeUnit.SECONDS);
            until(() -> Files.exists(file));
        }
        known.candidates().forEach(known::onAnswer);
    }

    private static VirtualBrokers ports() {
        return new VirtualBrokers("127.0.0.1", 1, id -> CompletableFuture.completedFuture(null), warnings -> {});
    }

    private BrokerWatch watch(BrokerClient brokers) {
        return new BrokerWatch(brokers, ports(), new UpstreamVersions(), new BrokerWatch.Listener() {
            @Override
            public void onUpstreamReachable(boolean now) {
                answered.add(now);
            }

            @Override
            public void onBrokersUnreachable(Map<Integer, BrokerAddress> addresses) {
                unreachable = addresses.keySet();
            }
        });
    }

    private MetadataResponseData metadata(MetadataResponseTopic topic) {
        MetadataResponseData answer =
                new MetadataResponseData().setClusterId("blue").setControllerId(1);
        listed.forEach((id, port) -> answer.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(id)
                        .setHost("127.0.0.1")
                        .setPort(port)));
        answer.topics().add(topic);
        return answer;
    }

    private static MetadataResponseTopic topic() {
        return new MetadataResponseTopic()
                .setName("t")
                .setTopicId(new Uuid(1, 1))
                .setPartitions(List.of(new MetadataResponsePartition().setLeaderId(1)));
    }

    private static MetadataResponseTopic denied() {
        return new MetadataResponseTopic().setName("t").setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private ApiMessage coordinator(Errors error) {
        Node node = new Node(1, "127.0.0.1", second.port());
        return new FindCoordinatorResponseData()
                .setCoordinators(List.of(FindCoordinatorResponse.prepareCoordinatorResponse(error, "g", node)));
    }

    private static void teach(StandInBroker broker, ApiKeys api, Supplier<ApiMessage> answer) {
        broker.answers(api, request -> Optional.of(answer.get()));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(10)).until(condition);
    }
}
