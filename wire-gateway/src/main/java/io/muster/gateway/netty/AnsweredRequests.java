package io.muster.gateway.netty;

import io.muster.gateway.kafka.ErrorResponses;
import io.muster.gateway.kafka.KafkaRequest;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.netty.ConnectionMetrics.Outcome;
import io.muster.gateway.upstream.BrokerSilentException;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** The requests of one client that Muster answers by itself. Used on the client's event loop only. */
final class AnsweredRequests {
    private final LoopThread thread;
    private final ConnectionEnd end;
    private final ConnectionMetrics metrics;
    private final ConnectionRefusals refusals;
    private final Runnable whenAnswered;
    private int unanswered;

    /** @param whenAnswered runs whenever a request is answered or abandoned */
    AnsweredRequests(LoopThread thread, ConnectionEnd end, ConnectionRefusals refusals, Runnable whenAnswered) {
        this.refusals = refusals;
        this.thread = thread;
        this.end = end;
        this.metrics = ConnectionMetrics.of(end.channel());
        this.whenAnswered = whenAnswered;
    }

    /** Whether some have no answer yet. */
    boolean any() {
        return unanswered > 0;
    }

    /** Completes when the request has taken effect, or never will; the response goes to the slot. */
    CompletableFuture<?> answer(KafkaRequest request, Route.Answer answer, Receipt receipt) {
        ResponseOrderer.Slot slot = receipt.slot();
        Optional<Supplier<ByteBuf>> late = answer.late().map(body -> () -> frame(request, body.get()));
        unanswered++;
        return answer.message()
                .whenComplete((body, failure) -> thread.execute(() -> {
                    unanswered--;
                    receipt.entry().finish();
                    whenAnswered.run();
                    end.guard(request.api(), () -> {
                        if (failure == null) {
                            slot.complete(frame(request, body), late);
                            metrics.answered(request, body);
                        } else {
                            refuse(request, failure, slot);
                        }
                    });
                }));
    }

    private void refuse(KafkaRequest request, Throwable failure, ResponseOrderer.Slot slot) {
        Optional<ApiMessage> refusal = refusal(request, failure);
        metrics.finished(request, refusal.isPresent() ? Outcome.FALLBACK : Outcome.FAILED);
        if (refusal.isPresent()) {
            slot.complete(frame(request, refusal.get()), Optional.empty());
        } else {
            end.unanswered(request.api(), failure);
        }
    }

    /** A client that waits for a silent broker gets a retriable error. */
    private static Optional<ApiMessage> refusal(KafkaRequest request, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof BrokerSilentException
                ? request.readBody()
                        .flatMap(body -> ErrorResponses.ifAffordable(request, body, Errors.COORDINATOR_NOT_AVAILABLE))
                : Optional.empty();
    }

    private ByteBuf frame(KafkaRequest request, ApiMessage body) {
        refusals.sent(request, body);
        return ResponseFrames.frame(request, body, end.channel().alloc());
    }
}
