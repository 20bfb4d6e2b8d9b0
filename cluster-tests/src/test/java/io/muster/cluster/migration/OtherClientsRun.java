package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.OtherClient;
import io.muster.cluster.kit.SteadyProducer;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.assertj.core.api.SoftAssertions;

/** Clients of other languages and frameworks take the same steps side by side, at their default settings. The steps fit Kafka and Muster. */
final class OtherClientsRun implements AutoCloseable {
    static final String TOPIC = "other-clients";

    private final String bootstrap;
    private final List<Integer> ports;
    private final Admin admin;
    private final SteadyProducer writer;
    private final List<OtherClientGroup> groups = new ArrayList<>();
    private final SoftAssertions failures = new SoftAssertions();

    /**
     * @param bootstrap where the clients connect
     * @param ports those of the server that will be stopped; each group's coordinator is at one of them
     */
    OtherClientsRun(KafkaBrokers brokers, String bootstrap, List<Integer> ports)
            throws ExecutionException, InterruptedException {
        NumberedTopic.create(brokers.bootstrap(), TOPIC, MigrationRun.PARTITIONS, brokers.count());
        this.bootstrap = bootstrap;
        this.ports = ports;
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        for (OtherClient client : OtherClient.atDefaults()) {
            groups.add(new OtherClientGroup(client, bootstrap, groupAt(ports, client.name()), TOPIC, admin));
        }
        this.writer = MigrationRun.startWriter(brokers, TOPIC, MigrationRun.PARTITIONS, Duration.ofMillis(500));
    }

    /** Adds groups that an operator has Muster adopt, with commands at this node. */
    void addAdoptedGroups(MusterNode node) {
        for (OtherClient client : OtherClient.forAdoption()) {
            String id = groupAt(ports, "adopted-" + client.name());
            groups.add(new AdoptedClientGroup(client, bootstrap, id, admin, node));
        }
    }

    /** Returns a group id whose coordinator is at one of these ports. */
    private static String groupAt(List<Integer> ports, String client) {
        AtomicInteger attempt = new AtomicInteger();
        return await("a group with its coordinator at " + ports)
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> TOPIC + "-" + client + "-" + attempt.incrementAndGet(),
                        id -> ports.contains(coordinatorPort(ports.get(0), id)));
    }

    /** Where the server at this port says that the group's coordinator is; -1 while there is none. */
    static int coordinatorPort(int asked, String group) {
        try (RawKafka server = RawKafka.reconnecting(asked)) {
            return server.call(
                            ApiKeys.FIND_COORDINATOR,
                            3,
                            new FindCoordinatorRequestData().setKey(group),
                            FindCoordinatorResponseData.class)
                    .port();
        }
    }

    /** Takes all steps. A group that fails a step is left behind, and the failures are reported together. */
    void run(Runnable stopServer, Runnable startServer) {
        // More processes that start at once starve the nodes, and a paused gateway resets its connections.
        Semaphore starts = new Semaphore(4);
        inEach("start", group -> {
            starts.acquireUninterruptibly();
            try {
                group.startInstance();
            } finally {
                starts.release();
            }
            group.settle();
        });
        stopServer.run();
        inEach("stopped server", group -> {
            group.awaitRecovery();
            group.startInstance();
        });
        startServer.run();
        inEach("migration", OtherClientGroup::migrate);
        long written = writer.finish();
        assertThat(written % MigrationRun.PARTITIONS).isZero();
        inEach("end", group -> group.assertNothingIsLost(written / MigrationRun.PARTITIONS));
        failures.assertAll();
    }

    private void inEach(String step, Consumer<OtherClientGroup> action) {
        List<OtherClientGroup> running = List.copyOf(groups);
        List<CompletableFuture<Void>> steps = running.stream()
                .map(group -> CompletableFuture.runAsync(
                        () -> {
                            action.accept(group);
                            group.assertShortPauses(step);
                        },
                        task -> new Thread(task, group.id()).start()))
                .toList();
        for (int i = 0; i < running.size(); i++) {
            Throwable failure = steps.get(i).handle((done, thrown) -> thrown).join();
            if (failure != null) {
                OtherClientGroup group = running.get(i);
                failures.fail(
                        "%s, %s: %s%n%s".formatted(step, group.id(), failure.getCause(), group.history()), failure);
                groups.remove(group);
                group.close();
            }
        }
    }

    @Override
    public void close() {
        groups.forEach(OtherClientGroup::close);
        writer.close();
        admin.close();
    }
}
