package io.muster.gateway.connection;

import io.muster.core.value.ClientInfo;
import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.channel.LargeFrame;
import io.muster.gateway.channel.LoopThread;
import io.muster.gateway.channel.ReadGate;
import io.muster.gateway.frame.DecodedMemory;
import io.muster.gateway.frame.RequestMemory;
import io.muster.gateway.frame.ResponseOrderer;
import io.muster.gateway.frame.UntakenReplies;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.CachedCoordinators;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.ClientSoftware;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.offsets.OffsetRequests;
import io.muster.gateway.kafka.order.Concern;
import io.muster.gateway.kafka.order.ConnectionThread;
import io.muster.gateway.kafka.order.RequestOrder;
import io.muster.gateway.kafka.permissions.Permissions;
import io.muster.gateway.proxy.ClientCalls;
import io.muster.gateway.proxy.ClientUpstreamConnection;
import io.muster.gateway.proxy.ScramLogin;
import io.muster.gateway.proxy.UpstreamListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client connection. Routes its requests through the dispatcher and returns the replies in order. */
public final class ClientConnection extends ChannelInboundHandlerAdapter implements ClientSession {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);
    private static final RequestOrder.Begun NOTHING =
            new RequestOrder.Begun(false, CompletableFuture.completedFuture(null));

    private final Channel channel;
    private final int brokerId;
    private final Services services;
    private final ApiDispatcher dispatcher;
    private final ResponseOrderer orderer;
    private final ClientUpstreamConnection upstream;
    private final ClientCalls calls;
    private final OffsetRequests offsets;
    private final CachedCoordinators cachedCoordinators = new CachedCoordinators(System.nanoTime());
    private final Permissions permissions;
    private final BackPressure pressure;
    private final RequestOrder order;
    private final Authentication authentication;
    private final HandshakeQueue handshakes = new HandshakeQueue();
    private final SilenceWatch silence;
    private final UntakenReplies pending;
    private final LoopThread thread;
    private final ConnectionEnd end;
    private final Freshness freshness;
    private final PassedRequests passed;
    private final AnsweredRequests answered;
    private final ConnectionRefusals refusals;
    private final DecodedMemory.Account decoded;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private ClientSoftware software = ClientSoftware.OTHER;
    private boolean gone;
    private boolean draining;
    private long arrivals;
    /** No request that arrived after this one is carried out. */
    private long lastArrival = Long.MAX_VALUE;

    public ClientConnection(Channel channel, int brokerId, Services services, Freshness freshness) {
        this.freshness = freshness;
        this.channel = channel;
        this.services = services;
        this.thread = new LoopThread(channel.eventLoop());
        this.end = new ConnectionEnd(
                channel,
                "/" + ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress());
        this.brokerId = brokerId;
        this.dispatcher = services.dispatcher();
        this.pending = services.frames().repliesTo(channel);
        this.orderer = new ResponseOrderer(
                this::write, System::nanoTime, services.patience().lateAfter().toNanos(), pending);
        this.upstream = new ClientUpstreamConnection(
                services.upstream().wiring().on(channel.eventLoop()),
                () -> services.upstream().addresses().upstreamOf(brokerId),
                new UpstreamEvents());
        this.calls = new ClientCalls(
                upstream, channel.eventLoop(), services.upstream().versions(), brokerId);
        this.offsets = services.offsets().of(calls, thread, freshness::isFresh);
        this.permissions =
                new Permissions(calls, services.permissions(), services.frames().permissions());
        this.pressure = new BackPressure(
                ReadGate.of(channel), services.frames().limits().inFlight());
        this.order = new RequestOrder(thread, services.patience().heartbeat(), this::finishIfDone);
        this.authentication = new Authentication(!services.upstream().anonymous(), upstream, permissions);
        this.silence = new SilenceWatch(
                channel.eventLoop(),
                brokerId,
                services.upstream().pulse(),
                services.patience().silence(),
                upstream,
                () -> end.close(CloseReason.UPSTREAM_SILENT));
        this.refusals = new ConnectionRefusals(services.offsets().coordinator(), end.host());
        this.passed = new PassedRequests(upstream, authentication, silence, end, refusals);
        this.answered = new AnsweredRequests(thread, end, refusals, this::software, this::finishIfDone);
        this.decoded = services.frames().decoded().of(new MemoryEvents());
        freshness.watch(new HeldRequests());
    }

    /** See {@link ClientUpstreamConnection#logInBy}. */
    public void logInBy(ScramLogin login) {
        upstream.logInBy(login);
    }

    /** Whether the client has logged in, or need not. */
    public boolean isLoggedIn() {
        return authentication.isLoggedIn();
    }

    /** Must precede this handler in the pipeline. */
    public UntakenReplies untakenReplies() {
        return pending;
    }

    /** Whether the client waits for replies that are not there yet. */
    public boolean owesReplies() {
        return orderer.inFlight() > 0 && !pending.clientCouldTake();
    }

    @Override
    public int brokerId() {
        return brokerId;
    }

    @Override
    public ClientInfo client(KafkaRequest request) {
        String clientId = request.clientId();
        return new ClientInfo(clientId == null ? "" : clientId, end.host());
    }

    @Override
    public ClientSoftware software() {
        return software;
    }

    @Override
    public void introduced(ClientSoftware named) {
        software = named;
    }

    @Override
    public boolean isAnonymous() {
        return services.upstream().anonymous();
    }

    @Override
    public boolean isBrokerSilent() {
        return silence.hasGivenUp();
    }

    @Override
    public boolean isFresh() {
        return freshness.isFresh();
    }

    @Override
    public void authenticated(SaslAuthenticateResponseData answer) {
        authentication.answered(answer);
    }

    @Override
    public ConnectionThread thread() {
        return thread;
    }

    @Override
    public ClientUpstream upstream() {
        return calls;
    }

    @Override
    public Permissions permissions() {
        return permissions;
    }

    @Override
    public CachedCoordinators cachedCoordinators() {
        return cachedCoordinators;
    }

    @Override
    public OffsetRequests offsets() {
        return offsets;
    }

    @Override
    public void channelRead(ChannelHandlerContext from, Object message) {
        ByteBuf frame = (ByteBuf) message;
        long arrivedNanos = thread.nanoTime();
        if (!handshakes.park(frame, orderer.inFlight(), arrivedNanos)) {
            handle(frame, arrivedNanos);
        }
        pressure.inFlight(orderer.inFlight() + handshakes.parked());
    }

    private void handle(ByteBuf frame, long arrivedNanos) {
        if (end.isClosed()) {
            frame.release();
        } else if (authentication.takes(frame)) {
            passed.passToken(frame);
        } else {
            request(frame, arrivedNanos);
        }
    }

    private void request(ByteBuf frame, long arrivedNanos) {
        try {
            KafkaRequest request = parse(frame, arrivedNanos);
            end.guard(request.api(), () -> arrived(frame, request));
        } catch (MalformedRequestException e) {
            end.malformed(e);
        } finally {
            frame.release();
        }
    }

    private KafkaRequest parse(ByteBuf frame, long arrivedNanos) throws MalformedRequestException {
        return KafkaRequest.parse(
                services.frames().toParse(frame),
                arrivedNanos + services.patience().request().toNanos(),
                decoded);
    }

    private Receipt receiptOf(KafkaRequest request) {
        return new Receipt(orderer.next(decoded.awaitsAnswer(request)), freshness.arrived(request.api()));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext from, Object event) {
        if (event instanceof LargeFrame frame && mayStream()) {
            try {
                stream(frame, parse(frame.head(), thread.nanoTime()));
            } catch (MalformedRequestException e) {
                LOG.trace("a large request is collected and judged as a whole", e);
            }
        }
    }

    /** Half a request would hold up whatever an earlier one still has to send upstream. */
    private boolean mayStream() {
        return upstream.takesPieces()
                && authentication.isSettled()
                && handshakes.parked() == 0
                && order.isEmpty()
                && !answered.any();
    }

    private void stream(LargeFrame frame, KafkaRequest request) throws MalformedRequestException {
        if (request.api() != ApiKeys.PRODUCE || !(dispatcher.route(request, this) instanceof Route.Pass pass)) {
            return;
        }
        authentication.arrived(request.api());
        RequestMemory memory = services.frames().requests();
        int bytes = frame.bytesLeft();
        if (memory.beginStream(bytes)) {
            Consumer<ByteBuf> finish = piece -> {
                passed.passLastPiece(piece, request, pass, () -> receiptOf(request));
                pressure.inFlight(orderer.inFlight());
            };
            frame.take(new StreamedRequest(channel, passed::passPiece, finish, () -> memory.endStream(bytes)));
        }
    }

    private void arrived(ByteBuf frame, KafkaRequest request) {
        try {
            calls.clientId(request.clientId());
            authentication.arrived(request.api());
            Concern concern = dispatcher.concern(request);
            if (concern.kind() == Concern.Kind.NONE) {
                route(frame.retain(), request, () -> receiptOf(request));
            } else {
                Receipt receipt = receiptOf(request);
                answered.allowEarlyRefusal(request, concern, receipt.slot());
                order.enter(concern, request.deadlineNanos(), new Ordered(frame.retain(), request, concern, receipt));
            }
        } catch (MalformedRequestException e) {
            end.malformed(e);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext from) {
        upstream.read(channel.isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext from) {
        orderer.close();
        silence.close();
        handshakes.close();
        upstream.endExchange();
        upstream.read(true);
        offsets.endAdmissions();
        gone = true;
        finishIfDone();
        if (!finished.isDone()) {
            Duration staleAfter = services.frames().limits().timeouts().staleAfter();
            Runnable cancel =
                    thread.schedule(staleAfter.plus(services.patience().finishWithin()), this::abandon);
            var unused = finished.thenRun(cancel);
        }
    }

    /** Completes when the client has disconnected and its requests are finished or abandoned. */
    public CompletableFuture<Void> finished() {
        return finished;
    }

    /** Like a broker, finishes fresh requests even after the client disconnects, then closes the upstream connection. */
    private void finishIfDone() {
        if (gone && !answered.any() && order.isEmpty()) {
            upstream.closeOnceIdle();
            var unused = finished.thenRun(this::freeMemory);
        }
    }

    private void abandon() {
        services.abandoned().increment();
        LOG.atDebug().addKeyValue("client", end.host()).log("requests of a closed connection were given up");
        upstream.close();
        freeMemory();
    }

    private void freeMemory() {
        decoded.close();
        permissions.forget();
    }

    /** After the delay, reads no more requests and closes the connection once those that were read are answered. Any thread. */
    public void drainAfter(Duration delay) {
        var unused = thread.schedule(delay, () -> {
            draining = true;
            ReadGate.of(channel).close(ReadGate.PauseReason.DRAINING, true);
            closeIfAnswered();
        });
    }

    /** Drains the connection because its port was closed. Any thread. */
    public void brokerGone() {
        CloseReason.BROKER_GONE.note(channel, null);
        drainAfter(Duration.ZERO);
    }

    private void closeIfAnswered() {
        if (orderer.inFlight() == 0 && channel.isOpen()) {
            CloseReason.GATEWAY_STOPPING.note(channel, null);
            var unused = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
        end.broken(cause);
    }

    /**
     * Lets a request take effect.
     *
     * @param frame released by the callee
     * @param receipt called if there is a response
     */
    private RequestOrder.Begun route(ByteBuf frame, KafkaRequest request, Supplier<Receipt> receipt)
            throws MalformedRequestException {
        try {
            Route route = dispatcher.route(request, this);
            return route instanceof Route.Pass pass
                    ? new RequestOrder.Begun(true, passed.pass(frame.retain(), request, pass, receipt))
                    : new RequestOrder.Begun(false, answered.answer(request, (Route.Answer) route, receipt.get()));
        } finally {
            frame.release();
        }
    }

    private void write(ByteBuf frame) {
        var unused = channel.writeAndFlush(frame, channel.voidPromise());
        if (draining) {
            channel.eventLoop().execute(this::closeIfAnswered);
        }
        if (handshakes.parked() > 0 && orderer.inFlight() == 0) {
            channel.eventLoop().execute(() -> handshakes.go(orderer::inFlight, this::handle));
        }
        pressure.inFlight(orderer.inFlight() + handshakes.parked());
    }

    private final class UpstreamEvents implements UpstreamListener {
        @Override
        public void waiting() {
            silence.waiting();
        }

        @Override
        public void connected(ChannelFuture attempt) {
            ConnectionMetrics.of(channel).upstreamConnected(attempt);
        }

        @Override
        public boolean mayWrite() {
            return freshness.check();
        }

        @Override
        public void heard() {
            services.upstream().pulse().heard(brokerId);
        }

        @Override
        public void token(ByteBuf frame) {
            authentication.answered(frame);
            write(frame);
        }

        @Override
        public void writable(boolean writable) {
            pressure.upstreamWritable(writable);
        }

        @Override
        public void closed() {
            finished.complete(null);
            passed.upstreamClosed();
        }

        @Override
        public void ended() {
            pressure.upstreamWritable(true);
            passed.upstreamEnded();
        }
    }

    private final class HeldRequests implements Freshness.Holder {
        @Override
        public boolean holdsBytes() {
            return handshakes.parked() > 0 || upstream.hasUnsent();
        }

        @Override
        public void drop() {
            abandon();
        }
    }

    private final class MemoryEvents implements DecodedMemory.Holder {
        @Override
        public void pause(boolean paused) {
            ReadGate.of(channel).close(ReadGate.PauseReason.DECODED_MEMORY, paused);
        }

        @Override
        public void evict() {
            CloseReason.REQUEST_MEMORY_FULL.note(channel, null);
            channel.eventLoop().execute(() -> {
                end.close(CloseReason.REQUEST_MEMORY_FULL);
                upstream.close();
            });
        }
    }

    /** A request that may have to wait for earlier ones. */
    private final class Ordered implements RequestOrder.Request {
        private final long arrival = arrivals++;
        private final ByteBuf frame;
        private final KafkaRequest request;
        private final Concern concern;
        private final Receipt receipt;

        Ordered(ByteBuf frame, KafkaRequest request, Concern concern, Receipt receipt) {
            this.frame = frame;
            this.request = request;
            this.concern = concern;
            this.receipt = receipt;
        }

        @Override
        public RequestOrder.Begun begin() {
            return begin(false);
        }

        @Override
        public RequestOrder.Begun beginLate() {
            return begin(true);
        }

        /** A request that cannot be handled ends its connection: those that arrived after it are dropped. */
        private RequestOrder.Begun begin(boolean late) {
            try {
                if (arrival > lastArrival || !freshness.checkBacklog() || (late && refused())) {
                    return dropped();
                }
                if (concern.mayChangeGroups()) {
                    offsets.endAdmissions(concern.groups());
                }
                return route(frame.retain(), request, () -> receipt);
            } catch (MalformedRequestException e) {
                lastArrival = Math.min(lastArrival, arrival);
                end.malformed(e);
            } catch (RuntimeException e) {
                lastArrival = Math.min(lastArrival, arrival);
                end.failed(request.api(), e);
            } finally {
                frame.release();
            }
            return dropped();
        }

        private RequestOrder.Begun dropped() {
            receipt.entry().finish();
            return NOTHING;
        }

        private boolean refused() throws MalformedRequestException {
            Optional<ApiMessage> refusal = dispatcher.late(request);
            refusal.ifPresent(body -> {
                refusals.sent(request, body);
                receipt.slot().complete(ResponseFrames.frame(request, body, channel.alloc()), Optional.empty());
                ConnectionMetrics.of(channel).finished(request, ConnectionMetrics.Outcome.FALLBACK);
            });
            return refusal.isPresent();
        }
    }
}
