package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.Relay;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** librdkafka loses the gateway of its only broker, and bootstraps again at a gateway that does not know of the loss yet. */
@Tag("soak")
@OneClusterAtATime
class SingleBrokerFailoverTest {
    private static final Logger LOG = LoggerFactory.getLogger(SingleBrokerFailoverTest.class);
    private static final String TOPIC = "single-broker";

    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Whether one gets stuck depends on a race in the client. */
    private static final int CONSUMERS = 8;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final List<Librdkafka> clients = new ArrayList<>();

    @AfterEach
    void stopClients() {
        clients.forEach(Librdkafka::close);
    }

    @Test
    void killedGateway_isLeft_whileASlowNodeStillListsIt() throws Exception {
        Librdkafka.require();
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "");
                Librdkafka source = startSource();
                Relay bootstrap =
                        new Relay(0, () -> new Relay.Drivers(InputStream::transferTo, InputStream::transferTo))) {
            // Given
            MusterNode lost = namedGateway(muster.nodes());
            MusterNode slow = muster.others(lost).get(0);
            MusterNode healthy = muster.others(lost).get(1);
            source.await(Kind.COMMITTED, System.nanoTime(), LIMIT);
            bootstrap.redirect(lost.gatewayPort());
            startClients("127.0.0.1:" + bootstrap.port());
            awaitCommits();
            bootstrap.redirect(healthy.gatewayPort());

            // When
            slow.pause();
            lost.kill();
            long killNanos = System.nanoTime();
            await().atMost(LIMIT).until(() -> !names(healthy, lost));
            slow.resume();

            // Then none was stuck until its session or transaction ended, which it would report
            awaitCommits();
            LOG.warn("all committed after {} ms", (System.nanoTime() - killNanos) / 1_000_000);
            assertThat(clients)
                    .allSatisfy(client -> assertThat(client.events(Kind.LOST, Kind.REVOKED, Kind.ABORTED))
                            .isEmpty());
        }
    }

    private static Librdkafka startSource() throws ExecutionException, InterruptedException {
        String broker = KAFKA.brokers().bootstrap();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        }
        return Librdkafka.transactionalProducer(broker, TOPIC + "-source", TOPIC);
    }

    private void startClients(String bootstrap) {
        for (int i = 0; i < CONSUMERS; i++) {
            clients.add(Librdkafka.consumer(bootstrap, TOPIC + "-" + i, "consumer", TOPIC));
        }
        clients.add(Librdkafka.transactionalProducer(bootstrap, TOPIC + "-producer", TOPIC));
    }

    private void awaitCommits() {
        long nowNanos = System.nanoTime();
        clients.forEach(client -> client.await(Kind.COMMITTED, nowNanos, LIMIT));
    }

    private static MusterNode namedGateway(List<MusterNode> nodes) {
        return await().atMost(LIMIT)
                .until(
                        () -> nodes.stream()
                                .filter(named -> nodes.stream().allMatch(asked -> names(asked, named)))
                                .findFirst(),
                        found -> found.isPresent())
                .orElseThrow();
    }

    private static boolean names(MusterNode asked, MusterNode named) {
        return GatewayFaultsTest.portsNamedBy(asked).containsValue(named.gatewayPort());
    }
}
