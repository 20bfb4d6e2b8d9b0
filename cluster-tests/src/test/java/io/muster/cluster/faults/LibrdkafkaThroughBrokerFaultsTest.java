package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.GroupsOfBrokers;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.kit.StoppedBroker;
import io.muster.cluster.nodes.MusterCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Real librdkafka clients go on when a group's coordinator moves between live brokers, and when a broker hangs. */
@Tag("full")
@ResourceLock(SharedKafka.THREE_BROKERS)
class LibrdkafkaThroughBrokerFaultsTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    // A permission's refresh and librdkafka's own timeouts would cure these faults, so they outlast every wait.
    private static final String NO_REFRESH = "gateway:\n  permissionRefresh: 1h\n";
    private static final String LONG_REQUESTS = "socket.timeout.ms=300000";
    private static final String LONG_TRANSACTIONS = "transaction.timeout.ms=300000";

    private static final String OFFSETS = "__consumer_offsets";
    private static final String NO_COMMITS = "enable.auto.commit=false";
    private static final String FRESH_METADATA = "topic.metadata.refresh.interval.ms=1000";

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.threeWithoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;
    private static Admin admin;
    private static GroupsOfBrokers coordinators;

    @BeforeAll
    static void start() {
        Librdkafka.require();
        admin = Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()));
        coordinators = new GroupsOfBrokers(KAFKA.brokers());
        muster = MusterCluster.startOne(KAFKA.brokers(), StoppedBroker.SHORT_SESSIONS + NO_REFRESH);
    }

    @AfterAll
    static void stop() {
        if (muster != null) {
            admin.close();
            muster.close();
        }
    }

    /** A heartbeat sends the first member to the new coordinator. The classic one learns of it only from its refused offset fetch. */
    @Test
    void idleMembers_readNewPartitions_afterTheirCoordinatorMoved() throws ExecutionException, InterruptedException {
        // Given
        String topic = "rd-moved";
        String group = "rd-moved-readers";
        String copiers = coordinators.groupOf(coordinators.of(group), "rd-moved-copiers");
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 3), new NewTopic(topic + "-copy", 1, (short) 3)))
                .all()
                .get();
        long start = System.nanoTime();
        try (Librdkafka member = Librdkafka.consumer(
                        muster.bootstrap(), group, "consumer", topic, NO_COMMITS, FRESH_METADATA, LONG_REQUESTS);
                Librdkafka copier = Librdkafka.copier(
                        muster.bootstrap(),
                        copiers,
                        topic,
                        topic + "-copy",
                        FRESH_METADATA,
                        LONG_REQUESTS,
                        LONG_TRANSACTIONS)) {
            member.await(Kind.ASSIGNED, start, LIMIT);
            try (Librdkafka classic = Librdkafka.consumer(
                    muster.bootstrap(),
                    group,
                    "classic",
                    topic,
                    NO_COMMITS,
                    FRESH_METADATA,
                    LONG_REQUESTS,
                    "heartbeat.interval.ms=500",
                    "partition.assignment.strategy=cooperative-sticky")) {
                write(topic, 2);
                classic.await(Kind.READ, start, LIMIT);
                copier.await(Kind.COMMITTED, start, LIMIT);

                // When
                Map<TopicPartition, List<Integer>> before = replicasOfOffsets(group, copiers);
                try {
                    moveLeaders(before, 1);
                    long moved = System.nanoTime();
                    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(4)))
                            .all()
                            .get();
                    write(topic, 4);

                    // Then
                    for (Librdkafka reader : List.of(member, classic)) {
                        int added = Integer.parseInt(
                                reader.await(Kind.ASSIGNED, moved, LIMIT).detail());
                        reader.awaitRead(added, moved, LIMIT);
                    }
                    copier.await(
                            Kind.COMMITTED, copier.awaitRead(3, moved, LIMIT).nanoTime(), LIMIT);
                    for (Librdkafka client : List.of(member, classic, copier)) {
                        assertThat(client.events(Kind.LOST, Kind.ERROR, Kind.ABORTED))
                                .isEmpty();
                    }
                } finally {
                    moveLeaders(before, 0);
                }
            }
        }
    }

    /**
     * The broker leads both topics, and coordinates the copier's transactions and the reader's group.
     *
     * <p>It does not coordinate the copier's group. librdkafka's producer remembers that coordinator, and waits for it without end if Metadata
     * has dropped it before the offsets are sent, with or without Muster. No transaction is open at the pause: a marker on its way to the hung
     * broker would stop the copier for the brokers' request timeout.
     */
    @Test
    void clients_findTheNewLeader_whenABrokerHangs() throws ExecutionException, InterruptedException {
        // Given
        KafkaBrokers brokers = KAFKA.brokers();
        int hung = brokers.activeController() == 1 ? 2 : 1;
        String source = "rd-hung";
        String copy = "rd-hung-copy";
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(hung, 0, 3 - hung));
        admin.createTopics(List.of(new NewTopic(source, replicas), new NewTopic(copy, replicas)))
                .all()
                .get();
        String transactionalId =
                new GroupsOfBrokers(brokers, CoordinatorType.TRANSACTION).groupOf(hung, "rd-hung-copier");
        long start = System.nanoTime();
        try (Librdkafka copier = Librdkafka.copier(
                        muster.bootstrap(),
                        coordinators.groupOfOthers(hung, "rd-hung-copiers"),
                        source,
                        copy,
                        "transactional.id=" + transactionalId,
                        LONG_REQUESTS,
                        LONG_TRANSACTIONS);
                Librdkafka reader = Librdkafka.consumer(
                        muster.bootstrap(),
                        coordinators.groupOf(hung, "rd-hung-readers"),
                        "consumer",
                        copy,
                        LONG_REQUESTS)) {
            write(source, 1);
            reader.await(Kind.COMMITTED, reader.awaitRead(0, start, LIMIT).nanoTime(), LIMIT);

            // When
            brokers.pause(hung);
            try {
                long paused = System.nanoTime();
                awaitAnotherLeader(source, hung);
                write(source, 1);

                // Then
                copier.awaitRead(0, paused, LIMIT);
                copier.await(Kind.COMMITTED, paused, LIMIT);
                reader.await(Kind.COMMITTED, reader.awaitRead(0, paused, LIMIT).nanoTime(), LIMIT);
                for (Librdkafka client : List.of(copier, reader)) {
                    assertThat(client.events(Kind.LOST, Kind.REVOKED, Kind.ERROR))
                            .isEmpty();
                }
            } finally {
                brokers.resume(hung);
            }
        }
    }

    /** Asks broker 0, because an admin client might wait for the hung one. */
    private static void awaitAnotherLeader(String topic, int hung) {
        MetadataRequestData request = new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(topic)));
        try (RawKafka broker = new RawKafka(KAFKA.brokers().port(0)).waitAtMost(LIMIT)) {
            Awaitility.await("another leader")
                    .atMost(LIMIT)
                    .until(() -> broker.call(ApiKeys.METADATA, 12, request, MetadataResponseData.class)
                                    .topics()
                                    .find(topic)
                                    .partitions()
                                    .get(0)
                                    .leaderId()
                            != hung);
        }
    }

    private static Map<TopicPartition, List<Integer>> replicasOfOffsets(String... groups)
            throws ExecutionException, InterruptedException {
        List<TopicPartitionInfo> partitions = offsetsPartitions();
        Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
        for (String group : groups) {
            TopicPartitionInfo partition = partitions.get(Utils.abs(group.hashCode()) % partitions.size());
            replicas.put(
                    new TopicPartition(OFFSETS, partition.partition()),
                    partition.replicas().stream().map(Node::id).toList());
        }
        return replicas;
    }

    /** Makes the replica at this place in each list the leader, as a preferred election does. */
    private static void moveLeaders(Map<TopicPartition, List<Integer>> replicas, int place)
            throws ExecutionException, InterruptedException {
        for (Map.Entry<TopicPartition, List<Integer>> each : replicas.entrySet()) {
            List<Integer> order = new ArrayList<>(each.getValue());
            Collections.swap(order, 0, place);
            admin.alterPartitionReassignments(Map.of(each.getKey(), Optional.of(new NewPartitionReassignment(order))))
                    .all()
                    .get();
            Awaitility.await("the new leader").atMost(LIMIT).until(() -> {
                KAFKA.brokers().electPreferredLeaders();
                return offsetsPartitions()
                                .get(each.getKey().partition())
                                .leader()
                                .id()
                        == order.get(0);
            });
        }
    }

    private static List<TopicPartitionInfo> offsetsPartitions() throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(OFFSETS))
                .allTopicNames()
                .get()
                .get(OFFSETS)
                .partitions();
    }

    private static void write(String topic, int partitions) throws ExecutionException, InterruptedException {
        try (Producer<String, String> producer =
                ClientSettings.at("127.0.0.1:" + KAFKA.brokers().port(0)).newProducer()) {
            for (int partition = 0; partition < partitions; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, "", "")).get();
            }
        }
    }
}
