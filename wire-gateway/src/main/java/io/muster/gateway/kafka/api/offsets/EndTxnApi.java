package io.muster.gateway.kafka.api.offsets;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * EndTxn. A commit that has waited for a lost gateway may find its transaction timed out. A broker with the bug KAFKA-20785 then answers
 * INVALID_TXN_STATE, which ends a Streams application. The client gets PRODUCER_FENCED, as from a broker without that bug (ADR 11).
 * The epochs that the responses hand out are noted, so that a producer can be told from its successor (ADR 29).
 */
record EndTxnApi(Coordinator coordinator) implements Api {
    /** Transactions version 2 (KIP-890). */
    private static final short FIRST_WITH_EPOCH_BUMP = 5;

    private static final Set<String> ABORTED_STATES = Set.of("PrepareAbort", "CompleteAbort");
    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public OrderingKey orderingKey(KafkaRequest request) {
        return OrderingKey.ofAllGroups(OrderingKey.Kind.TRANSACTION_END, true);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        if (request.version() < FIRST_WITH_EPOCH_BUMP) {
            return Route.Forward.UNREAD;
        }
        EndTxnRequestData end = request.body(EndTxnRequestData.class);
        return Route.Forward.rewritten(new Ending(coordinator, end, request.version(), session));
    }

    /** A commit without a transaction gets INVALID_TXN_STATE too, and rightly, so the broker must confirm the abort. */
    private record Ending(Coordinator coordinator, EndTxnRequestData end, short version, ClientSession session)
            implements Route.ResponseRewrite {
        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            EndTxnResponseData answer = (EndTxnResponseData) KafkaFrames.readResponse(body, ApiKeys.END_TXN, version);
            if (answer.errorCode() == Errors.NONE.code()
                    && answer.producerId() == end.producerId()
                    && answer.producerEpoch() == end.producerEpoch() + 1) {
                coordinator.onEpochBump(end.producerId(), end.producerEpoch());
            }
            return end.committed() && answer.errorCode() == Errors.INVALID_TXN_STATE.code()
                    ? Optional.of(answer)
                    : Optional.empty();
        }

        /** Asks as the client, whose right to WRITE a transactional id includes DESCRIBE. */
        @Override
        public CompletableFuture<ApiMessage> review(ApiMessage refusal) {
            DescribeTransactionsRequestData describe =
                    new DescribeTransactionsRequestData().setTransactionalIds(List.of(end.transactionalId()));
            CompletableFuture<Boolean> lookup = session.upstream()
                    .call(ApiKeys.DESCRIBE_TRANSACTIONS, (short) 0, describe)
                    .thenApply(DescribeTransactionsResponseData.class::cast)
                    .thenApply(answer -> answer.transactionStates().stream().anyMatch(this::isFencedByAbort));
            return session.thread()
                    .orTimeout(lookup, DESCRIBE_TIMEOUT)
                    .exceptionally(unknown -> false)
                    .thenApply(fenced -> fenced
                            ? ((EndTxnResponseData) refusal).setErrorCode(Errors.PRODUCER_FENCED.code())
                            : refusal);
        }

        /** An abort at the last epoch changes the producer id. */
        private boolean isFencedByAbort(TransactionState state) {
            return ABORTED_STATES.contains(state.transactionState())
                    && (state.producerId() != end.producerId() || state.producerEpoch() > end.producerEpoch());
        }
    }
}
