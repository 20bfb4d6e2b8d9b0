package io.muster.gateway.broker.producer;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.TransactionalProducer;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.ConnectionPool;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.support.Futures;
import io.muster.support.LogThrottle;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeTransactionsRequest;
import org.apache.kafka.common.requests.DescribeTransactionsResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Aborts the open transaction of a removed member, as Muster's own principal (ADR 29). Confined to the network's thread. */
public final class ProducerFencer {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerFencer.class);

    private static final int MAX_DESCRIPTIONS = 3;
    private static final Set<Errors> ENDED_MEANWHILE =
            Set.of(Errors.CONCURRENT_TRANSACTIONS, Errors.INVALID_TXN_STATE, Errors.PRODUCER_FENCED);

    private final LogThrottle failures = new LogThrottle(10, Duration.ofMinutes(1), System::nanoTime);
    private final BrokerCalls calls;
    private final EpochBumps bumps;

    private enum Result {
        ABORTED,
        NOT_OPEN,
        /** A transaction is open, but may be somebody else's. */
        OWNER_UNKNOWN
    }

    public ProducerFencer(BrokerNetwork network, KnownBrokers brokers, EpochBumps bumps) {
        this.bumps = bumps;
        this.calls = new BrokerCalls(network, brokers, ConnectionPool.TIMEOUT_MILLIS, ConnectionPool.TIMEOUT_MILLIS);
    }

    /** @param broker any that answers */
    public CompletableFuture<BrokerOutcome> fence(Node broker, String groupId, TransactionalProducer producer) {
        return findCoordinator(broker, producer.transactionalId())
                .thenCompose(coordinator ->
                        calls.use(coordinator, connection -> abortIfOpen(connection, producer, MAX_DESCRIPTIONS)))
                .handle((result, failure) -> {
                    if (failure != null) {
                        String reason = String.valueOf(Futures.unwrap(failure).getMessage());
                        failures.at(LOG, Level.WARN)
                                .addKeyValue("groupId", groupId)
                                .addKeyValue("transactionalId", producer.transactionalId())
                                .addKeyValue("reason", reason)
                                .log(
                                        "a removed member's producer could not be fenced, so its transaction stays open until it times out");
                        return new BrokerOutcome.Unavailable(reason);
                    }
                    if (result == Result.ABORTED) {
                        LOG.atInfo()
                                .addKeyValue("groupId", groupId)
                                .addKeyValue("memberId", producer.memberId())
                                .addKeyValue("transactionalId", producer.transactionalId())
                                .log("a removed member's open transaction is aborted");
                    }
                    return result == Result.OWNER_UNKNOWN ? new BrokerOutcome.Present() : new BrokerOutcome.Absent();
                });
    }

    private CompletableFuture<Node> findCoordinator(Node broker, String transactionalId) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.TRANSACTION.id())
                .setCoordinatorKeys(List.of(transactionalId));
        return calls.call(broker, new FindCoordinatorRequest.Builder(request), FindCoordinatorResponse.class)
                .thenApply(response -> {
                    Coordinator found = response.coordinators().get(0);
                    requireSuccess(Errors.forCode(found.errorCode()));
                    return BrokerCalls.nodeOf(found);
                });
    }

    /**
     * InitProducerId aborts an open transaction whatever its epoch, so the epoch is checked first. Both requests use one connection, so
     * that nothing but a round trip lies between them. A throttle time would, so a throttled description is repeated.
     */
    private CompletableFuture<Result> abortIfOpen(
            BrokerConnection connection, TransactionalProducer producer, int tries) {
        DescribeTransactionsRequestData describe =
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(producer.transactionalId()));
        return connection
                .call(new DescribeTransactionsRequest.Builder(describe), ConnectionPool.TIMEOUT_MILLIS)
                .thenApply(DescribeTransactionsResponse.class::cast)
                .thenCompose(response -> {
                    DescribeTransactionsResponseData.TransactionState state =
                            response.data().transactionStates().get(0);
                    requireSuccess(Errors.forCode(state.errorCode()));
                    if (TransactionState.parse(state.transactionState()) != TransactionState.ONGOING) {
                        return completedFuture(Result.NOT_OPEN);
                    }
                    if (!isOwn(state, producer)) {
                        return holdsItsOffsets(state, producer)
                                ? abortTransaction(connection, state)
                                : completedFuture(Result.OWNER_UNKNOWN);
                    }
                    if (response.throttleTimeMs() == 0) {
                        return connection
                                .call(bumpEpoch(state), ConnectionPool.TIMEOUT_MILLIS)
                                .thenApply(bumped ->
                                        hasAborted((InitProducerIdResponse) bumped) ? Result.ABORTED : Result.NOT_OPEN);
                    }
                    if (tries == 1) {
                        throw new KafkaException(
                                "a broker's quota throttles Muster's requests, and a successor could take over the id while they wait");
                    }
                    return abortIfOpen(connection, producer, tries - 1);
                });
    }

    private boolean isOwn(DescribeTransactionsResponseData.TransactionState state, TransactionalProducer producer) {
        return state.producerId() == producer.producerId()
                && (state.producerEpoch() <= producer.maxEpoch() || bumps.hasReached(producer, state.producerEpoch()));
    }

    /** Offsets in a second partition are another group's. The brokers leave out a topic that Muster may not describe. */
    private static boolean holdsItsOffsets(
            DescribeTransactionsResponseData.TransactionState state, TransactionalProducer producer) {
        DescribeTransactionsResponseData.TopicData offsets = state.topics().find(Topic.GROUP_METADATA_TOPIC_NAME);
        return state.producerId() == producer.producerId()
                && state.producerEpoch() == producer.transactionEpoch()
                && offsets != null
                && offsets.partitions().size() == 1;
    }

    /**
     * With transactions version 2, the broker checks the epoch of an EndTxn and raises it in one step. So this cannot hit the producer's
     * next transaction, and the producer cannot commit a second half of this one.
     */
    private static CompletableFuture<Result> abortTransaction(
            BrokerConnection connection, DescribeTransactionsResponseData.TransactionState state) {
        EndTxnRequestData abort = new EndTxnRequestData()
                .setTransactionalId(state.transactionalId())
                .setProducerId(state.producerId())
                .setProducerEpoch(state.producerEpoch())
                .setCommitted(false);
        return connection
                .call(new EndTxnRequest.Builder(abort, true), ConnectionPool.TIMEOUT_MILLIS)
                .thenApply(response -> {
                    Errors error = ((EndTxnResponse) response).error();
                    if (ENDED_MEANWHILE.contains(error)) {
                        return Result.NOT_OPEN;
                    }
                    requireSuccess(error);
                    return Result.ABORTED;
                });
    }

    /** If a successor has taken over the id since, the broker refuses this epoch, unless the successor already has an open transaction. */
    private static InitProducerIdRequest.Builder bumpEpoch(DescribeTransactionsResponseData.TransactionState state) {
        return new InitProducerIdRequest.Builder(new InitProducerIdRequestData()
                .setTransactionalId(state.transactionalId())
                .setTransactionTimeoutMs(state.transactionTimeoutMs())
                .setProducerId(state.producerId())
                .setProducerEpoch(state.producerEpoch()));
    }

    /** CONCURRENT_TRANSACTIONS says that the abort is under way. The request is not repeated, because Muster needs no epoch. */
    private static boolean hasAborted(InitProducerIdResponse response) {
        Errors error = response.error();
        if (error != Errors.CONCURRENT_TRANSACTIONS && error != Errors.PRODUCER_FENCED) {
            requireSuccess(error);
        }
        return error == Errors.CONCURRENT_TRANSACTIONS;
    }

    private static void requireSuccess(Errors error) {
        if (error == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED) {
            throw new KafkaException("Muster's principal needs WRITE on the transactional id");
        }
        if (error != Errors.NONE) {
            throw new KafkaException(error.message());
        }
    }
}
