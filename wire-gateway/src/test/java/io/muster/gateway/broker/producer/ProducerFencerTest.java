package io.muster.gateway.broker.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The member's last commit proves the epochs up to 5 to be its own. */
class ProducerFencerTest {
    private static final TransactionalProducer PRODUCER = new TransactionalProducer("m", "tx", 7, 5, 4);

    private final StandInBroker broker = new StandInBroker();
    private final Node node = new Node(0, "127.0.0.1", broker.port());
    private final BrokerClient client =
            new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()));
    private final EpochBumps bumps = new EpochBumps();
    private final AtomicInteger throttledDescriptions = new AtomicInteger();
    private final AtomicInteger aborts = new AtomicInteger();
    private final AtomicInteger endings = new AtomicInteger();

    ProducerFencerTest() throws IOException {
        var coordinator = new FindCoordinatorResponseData.Coordinator()
                .setHost(node.host())
                .setPort(node.port());
        broker.answers(
                ApiKeys.FIND_COORDINATOR,
                request -> Optional.of(new FindCoordinatorResponseData().setCoordinators(List.of(coordinator))));
        broker.answers(ApiKeys.END_TXN, request -> {
            endings.incrementAndGet();
            return Optional.of(new EndTxnResponseData());
        });
        broker.answers(ApiKeys.INIT_PRODUCER_ID, request -> {
            aborts.incrementAndGet();
            return Optional.of(new InitProducerIdResponseData().setErrorCode(Errors.CONCURRENT_TRANSACTIONS.code()));
        });
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    @Test
    void epoch_thatTheProducerHasReachedByItself_isFenced_alsoAfterARepeatedRequest() {
        end(4, 5, 6, 6, 7);

        assertThat(fenceAtEpoch(8)).isEqualTo(new BrokerOutcome.Absent());
        assertThat(aborts).hasValue(1);
    }

    @Test
    void successor_isNotFenced_beforeOrAfterItsOwnTransactions() {
        end(4, 5);
        assertThat(fenceAtEpoch(7)).isEqualTo(new BrokerOutcome.Present());
        end(7, 8);
        assertThat(fenceAtEpoch(9)).isEqualTo(new BrokerOutcome.Present());
        assertThat(aborts).hasValue(0);
    }

    @Test
    void producer_thatOthersHaveDisplaced_isNotFenced() {
        end(4, 5);
        LongStream.range(0, EpochBumps.MAX_PRODUCERS).forEach(other -> bumps.add(100 + other, 0));

        assertThat(fenceAtEpoch(6)).isEqualTo(new BrokerOutcome.Present());
    }

    @Test
    void throttledDescription_isNeverActedOn() {
        throttledDescriptions.set(4);

        assertThat(fenceAtEpoch(5).toString()).contains("quota");
        assertThat(aborts).hasValue(0);
        assertThat(fenceAtEpoch(5)).isEqualTo(new BrokerOutcome.Absent());
        assertThat(aborts).hasValue(1);
    }

    @Test
    void pooledProducer_losesOnlyTheTransactionWithTheMembersOffsets() {
        TransactionalProducer pooled = PRODUCER.onlyItsTransaction();
        end(4, 5);

        assertThat(fence(pooled, 5)).isEqualTo(new BrokerOutcome.Present());
        assertThat(fence(pooled, 6, 0)).isEqualTo(new BrokerOutcome.Present());
        assertThat(fence(pooled, 4, 0, 1)).isEqualTo(new BrokerOutcome.Present());
        assertThat(endings).hasValue(0);
        assertThat(fence(pooled, 4, 0)).isEqualTo(new BrokerOutcome.Absent());
        assertThat(endings).hasValue(1);
        assertThat(aborts).hasValue(0);
    }

    private void end(int... epochs) {
        IntStream.of(epochs).forEach(epoch -> bumps.add(PRODUCER.producerId(), epoch));
    }

    private BrokerOutcome fenceAtEpoch(int epoch) {
        return fence(PRODUCER, epoch);
    }

    private BrokerOutcome fence(TransactionalProducer producer, int epoch, Integer... offsetsPartitions) {
        var open = new DescribeTransactionsResponseData.TransactionState()
                .setTransactionalId(PRODUCER.transactionalId())
                .setTransactionState("Ongoing")
                .setTransactionTimeoutMs(60_000)
                .setProducerId(PRODUCER.producerId())
                .setProducerEpoch((short) epoch);
        if (offsetsPartitions.length > 0) {
            open.topics()
                    .add(new DescribeTransactionsResponseData.TopicData()
                            .setTopic("__consumer_offsets")
                            .setPartitions(List.of(offsetsPartitions)));
        }
        broker.answers(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                request -> Optional.of(new DescribeTransactionsResponseData()
                        .setThrottleTimeMs(throttledDescriptions.getAndDecrement() > 0 ? 1 : 0)
                        .setTransactionStates(List.of(open))));
        return new ProducerFencer(client, client.brokers(), bumps)
                .fence(node, "g", producer)
                .orTimeout(20, TimeUnit.SECONDS)
                .join();
    }
}
