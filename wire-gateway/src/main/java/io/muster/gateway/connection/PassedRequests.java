package io.muster.gateway.connection;

import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.channel.LargeFrame;
import io.muster.gateway.channel.LoopThread;
import io.muster.gateway.connection.ConnectionMetrics.Outcome;
import io.muster.gateway.frame.ResponseOrderer;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaFrames;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.proxy.BrokerSilentException;
import io.muster.gateway.proxy.ClientUpstreamConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The requests of one client that go to its broker, and the responses to them. Used on the client's event loop only. */
final class PassedRequests {
    private final ClientUpstreamConnection upstream;
    private final Authentication authentication;
    private final SilenceWatch silence;
    private final LoopThread thread;
    private final ConnectionEnd end;
    private final ConnectionMetrics metrics;
    private final ConnectionRefusals refusals;
    private boolean endsWithUpstream;
    /** Whether requests that get no response were forwarded. Only closing the connection can signal their loss. */
    private boolean passedUnanswered;
    /** Whether upstream has the beginning of a request. Its rest cannot go on another connection. */
    private boolean withinRequest;

    PassedRequests(
            ClientUpstreamConnection upstream,
            Authentication authentication,
            SilenceWatch silence,
            ConnectionEnd end,
            ConnectionRefusals refusals) {
        this.upstream = upstream;
        this.authentication = authentication;
        this.silence = silence;
        this.thread = new LoopThread(end.channel().eventLoop());
        this.refusals = refusals;
        this.end = end;
        this.metrics = ConnectionMetrics.of(end.channel());
    }

    /** Forwards a SASL token. */
    void passToken(ByteBuf frame) {
        endsWithUpstream = true;
        upstream.sendToken(frame);
    }

    /**
     * Passes a request.
     *
     * @param frame released by the callee
     * @param receipt called if there is a response
     * @return completes when upstream has answered, or never will
     */
    CompletableFuture<?> pass(ByteBuf frame, KafkaRequest request, Route.Pass pass, Supplier<Receipt> receipt) {
        endsWithUpstream |= request.api() == ApiKeys.SASL_AUTHENTICATE;
        if (!pass.answered()) {
            noteUnanswered(request);
            passUnanswered(frame);
            return CompletableFuture.completedFuture(null);
        }
        PassedReply reply = new PassedReply(request, pass, receipt.get());
        authentication.passes(request);
        if (Authentication.concerns(request.api())) {
            upstream.sendInExchange(frame, Optional.of(reply));
        } else {
            upstream.send(frame, Optional.of(reply));
        }
        return reply.done;
    }

    private void noteUnanswered(KafkaRequest request) {
        endsWithUpstream = true;
        passedUnanswered = true;
        metrics.finished(request, upstream.isClosed() ? Outcome.FAILED : Outcome.PASSED);
    }

    private void passUnanswered(ByteBuf frame) {
        boolean lost = upstream.isClosed();
        upstream.send(frame, Optional.empty());
        if (lost) {
            end.close(CloseReason.UPSTREAM_CLOSED);
        }
    }

    /** Passes any piece of a request but its last, and releases it. */
    void passPiece(ByteBuf piece) {
        withinRequest = true;
        upstream.sendPiece(piece);
    }

    /** Passes the last piece of a request that is no part of a SASL exchange; the arguments are as for {@link #pass}. */
    void passLastPiece(ByteBuf piece, KafkaRequest request, Route.Pass pass, Supplier<Receipt> receipt) {
        withinRequest = false;
        if (pass.answered()) {
            upstream.sendLastPiece(piece, Optional.of(new PassedReply(request, pass, receipt.get())));
        } else {
            noteUnanswered(request);
            upstream.sendLastPiece(piece, Optional.empty());
        }
    }

    /** A connection to upstream ended, or could not be made. */
    void upstreamEnded() {
        if (endsWithUpstream || withinRequest) {
            end.close(CloseReason.UPSTREAM_CLOSED);
        }
    }

    /** There will be no connection to upstream any more. */
    void upstreamClosed() {
        if (passedUnanswered || withinRequest) {
            end.close(CloseReason.UPSTREAM_CLOSED);
        }
    }

    /** Handles upstream's response to a forwarded request. */
    private final class PassedReply implements ClientUpstreamConnection.Reply {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final KafkaRequest request;
        private final Route.Pass pass;
        private final ResponseOrderer.Slot slot;
        private final Backlog.Entry entry;
        private boolean answered;
        private boolean partlySent;

        PassedReply(KafkaRequest request, Route.Pass pass, Receipt receipt) {
            this.request = request;
            this.pass = pass;
            this.slot = receipt.slot();
            this.entry = receipt.entry();
        }

        @Override
        public void writing(ChannelFuture written) {
            entry.writing(written);
        }

        @Override
        public void received(ByteBuf frame) {
            entry.finish();
            if (answered) {
                frame.release();
            } else {
                finish(Outcome.PASSED);
                end.guard(
                        request.api(),
                        partlySent ? () -> slot.complete(frame, Optional.empty()) : () -> respond(frame));
            }
            done.complete(null);
        }

        @Override
        public Optional<LargeFrame.Receiver> inPieces() {
            if (answered || !slot.isFirst()) {
                return Optional.empty();
            }
            Optional<Consumer<ByteBuffer>> edit =
                    pass.rewrite().isPresent() ? pass.rewrite().get().inPlace() : Optional.of(piece -> {});
            partlySent = edit.isPresent();
            slot.earlyRefusal(null);
            return edit.map(each -> new StreamedResponse(end.channel(), request.correlationId(), each, this::received));
        }

        /** Gives the client upstream's frame, or releases it and gives another. */
        private void respond(ByteBuf frame) {
            boolean kept = false;
            try {
                Optional<CompletableFuture<ApiMessage>> other = pass.rewrite()
                        .filter(rewrite -> rewrite.concerns(frame.nioBuffers()))
                        .flatMap(rewrite -> rewrite.rewrite(body(frame)).map(rewrite::review));
                if (other.isPresent()) {
                    var unused = other.get().thenAcceptAsync(this::send, thread);
                } else {
                    frame.setInt(frame.readerIndex() + KafkaFrames.RESPONSE_CORRELATION_ID_AT, request.correlationId());
                    kept = true;
                    slot.complete(frame, Optional.empty());
                }
            } finally {
                if (!kept) {
                    frame.release();
                }
            }
        }

        private void send(ApiMessage own) {
            end.guard(request.api(), () -> slot.complete(frame(own), Optional.empty()));
        }

        @Override
        public void lost(IOException reason) {
            entry.finish();
            boolean silent = reason instanceof BrokerSilentException;
            if (silent && pass.whenSilent().isPresent()) {
                var unused = thread.schedule(silence.step(), this::overdue);
            } else if (!silent && pass.whenAway().isPresent()) {
                answer(pass.whenAway().get().get());
            } else if (!answered) {
                finish(Outcome.FAILED);
                end.lost(reason);
            }
            done.complete(null);
        }

        @Override
        public void overdue() {
            if (!answered) {
                pass.whenSilent().ifPresent(heard -> heard.answer().ifPresentOrElse(this::answer, this::giveUp));
            }
        }

        private void giveUp() {
            finish(Outcome.FAILED);
            end.close(CloseReason.UPSTREAM_SILENT);
        }

        private void finish(Outcome outcome) {
            answered = true;
            metrics.finished(request, outcome);
        }

        private void answer(ApiMessage own) {
            if (answered) {
                return;
            }
            if (partlySent) {
                giveUp();
            } else {
                finish(Outcome.FALLBACK);
                send(own);
            }
        }

        private ByteBuf frame(ApiMessage own) {
            refusals.sent(request, own);
            return ResponseFrames.frame(request, own, end.channel().alloc());
        }

        private ByteBuffer body(ByteBuf frame) {
            ByteBuffer body = frame.nioBuffer(
                    frame.readerIndex() + KafkaFrames.LENGTH_BYTES, frame.readableBytes() - KafkaFrames.LENGTH_BYTES);
            KafkaFrames.skipResponseHeader(body, request.api(), request.version());
            return body;
        }
    }
}
