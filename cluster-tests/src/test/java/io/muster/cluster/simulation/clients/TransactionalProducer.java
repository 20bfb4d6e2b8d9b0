package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.checks.OffsetChecks;
import io.muster.cluster.simulation.machine.VirtualTime;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Commits offsets in transactions, one at a time. It repeats a request that has no answer, and aborts by getting a new epoch. */
final class TransactionalProducer {
    private static final int RETRY_MILLIS = 100;
    private static final int MAX_COMMIT_TRIES = 3;

    private final String id;
    private final VirtualTime time;
    private final OffsetChecks checks;
    private final ClientChannel channel;
    private final Runnable onAborted;
    private boolean busy;
    private short epoch = -1;

    TransactionalProducer(String groupId, String id, SimulatedCluster cluster, Runnable onAborted) {
        this.id = id;
        this.time = cluster.time();
        this.checks = cluster.checks().offsets();
        this.channel = new ClientChannel(cluster, groupId, ClientChannel.BEYOND_FRESHNESS_MILLIS);
        this.onAborted = onAborted;
    }

    boolean isBusy() {
        return busy;
    }

    /** @param commit names the group, the member and the offsets */
    void commit(TxnOffsetCommitRequestData commit) {
        busy = true;
        if (epoch < 0) {
            init(() -> commit(commit));
            return;
        }
        repeat(
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerEpoch(epoch)
                        .setGroupId(commit.groupId()),
                AddOffsetsToTxnResponseData.class,
                AddOffsetsToTxnResponseData::errorCode,
                () -> sendOffsets(commit.setTransactionalId(id).setProducerEpoch(epoch), MAX_COMMIT_TRIES));
    }

    private void sendOffsets(TxnOffsetCommitRequestData commit, int tries) {
        channel.send(commit, TxnOffsetCommitResponseData.class, response -> {
            Errors error = errorOf(response.map(
                    found -> found.topics().get(0).partitions().get(0).errorCode()));
            if (error == Errors.NONE) {
                time.after(time.chance(5) ? time.pick(20_000) : time.pick(600), this::end);
            } else if (error.exception() instanceof RetriableException && tries > 1) {
                time.after(RETRY_MILLIS, () -> sendOffsets(commit, tries - 1));
            } else {
                abort();
            }
        });
    }

    private void end() {
        if (time.chance(7)) {
            channel.pauseGateway(8_000 + time.pick(6_000));
        }
        checks.setCommitting(id, true);
        repeat(
                new EndTxnRequestData()
                        .setTransactionalId(id)
                        .setProducerEpoch(epoch)
                        .setCommitted(true),
                EndTxnResponseData.class,
                EndTxnResponseData::errorCode,
                this::finish);
    }

    private void abort() {
        init(() -> {
            finish();
            onAborted.run();
        });
    }

    private void finish() {
        checks.setCommitting(id, false);
        busy = false;
    }

    private void init(Runnable next) {
        channel.send(
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(60_000),
                InitProducerIdResponseData.class,
                response -> {
                    if (errorOf(response.map(InitProducerIdResponseData::errorCode)) == Errors.NONE) {
                        epoch = response.orElseThrow().producerEpoch();
                        next.run();
                    } else {
                        time.after(RETRY_MILLIS, () -> init(next));
                    }
                });
    }

    private <R extends ApiMessage> void repeat(
            ApiMessage request, Class<R> type, Function<R, Short> errorCode, Runnable next) {
        channel.send(request, type, response -> {
            Errors error = errorOf(response.map(errorCode));
            if (error == Errors.NONE) {
                next.run();
            } else if (error.exception() instanceof RetriableException) {
                time.after(RETRY_MILLIS, () -> repeat(request, type, errorCode, next));
            } else {
                abort();
            }
        });
    }

    private static Errors errorOf(Optional<Short> code) {
        return code.map(Errors::forCode).orElse(Errors.NETWORK_EXCEPTION);
    }
}
