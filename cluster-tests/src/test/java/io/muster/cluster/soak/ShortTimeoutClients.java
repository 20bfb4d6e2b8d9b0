package io.muster.cluster.soak;

import io.muster.cluster.kit.NumberedTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** The clients whose requests a gateway only forwards, and that nothing but its freshness protects from their own late requests. */
final class ShortTimeoutClients implements AutoCloseable {
    /** Their offsets must never go back. */
    static final List<String> GROUPS = List.of(Transactions.GROUP, ClassicCommits.GROUP);

    private static final Duration LONGEST_HANG = Duration.ofSeconds(12);
    /** A client that makes this many steps does not use the paused gateway any more, or never did. */
    private static final int STEPS_ELSEWHERE = 3;

    private final String brokers;
    private final Transactions transactions;
    private final ShortTimeoutClient producer;
    private final ShortTimeoutClient consumer;

    /** @param gateways the clients' {@code bootstrap.servers} */
    ShortTimeoutClients(String brokers, String gateways, Random random, Violations violations)
            throws ExecutionException, InterruptedException {
        NumberedTopic.create(brokers, Transactions.TOPIC, 1, 1);
        NumberedTopic.create(brokers, ClassicCommits.TOPIC, 1, 1);
        this.brokers = brokers;
        this.transactions = new Transactions(gateways, random);
        this.producer = new ShortTimeoutClient("transactional producer", transactions::newProducer, violations);
        this.consumer =
                new ShortTimeoutClient("classic consumer", new ClassicCommits(gateways)::newConsumer, violations);
    }

    /** A gateway was paused just now. The result waits a while for the clients to go on without it, and says which ones had to. */
    Supplier<List<Situation>> onGatewayHung() {
        Instant end = Instant.now().plus(LONGEST_HANG);
        Map<Situation, Mark> marks = Map.of(
                Situation.TRANSACTION_WENT_ON_ELSEWHERE, new Mark(producer),
                Situation.CLASSIC_COMMIT_WENT_ON_ELSEWHERE, new Mark(consumer));
        return () -> {
            Awaitility.await()
                    .forever()
                    .until(() -> Instant.now().isAfter(end)
                            || marks.values().stream().allMatch(mark -> mark.isPassedBy(STEPS_ELSEWHERE)));
            return marks.keySet().stream()
                    .filter(situation -> marks.get(situation).hasRetried())
                    .toList();
        };
    }

    /** A client stays with a gateway that works, so the next round's hang of the named one would miss it. */
    void reconnect() {
        producer.reconnect();
        consumer.reconnect();
    }

    /** Waits until both clients work again after {@link #reconnect}, and checks the transactions. */
    void awaitWell(Duration limit, Runnable failFast) {
        Awaitility.await("the transactional producer and the classic consumer work")
                .atMost(limit)
                .failFast(failFast::run)
                .until(() -> producer.isReconnected() && consumer.isReconnected());
        transactions.verify(brokers, limit);
    }

    String summary() {
        return "%d transactions, %d classic commits".formatted(producer.steps(), consumer.steps());
    }

    @Override
    public void close() {
        producer.close();
        consumer.close();
    }

    /** How far a client had come at some time. */
    private record Mark(ShortTimeoutClient client, long steps) {
        Mark(ShortTimeoutClient client) {
            this(client, client.steps());
        }

        boolean isPassedBy(int more) {
            return client.steps() >= steps + more;
        }

        boolean hasRetried() {
            return client.hasRetriedAfter(steps);
        }
    }
}
