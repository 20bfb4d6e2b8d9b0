package io.muster.gateway.coordinator;

import io.muster.gateway.coordinator.PendingRequest.Question;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.CoordinatorSession;
import io.muster.session.GatewayReports;
import io.muster.session.LocalCoordinator;
import io.muster.support.Scheduler;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The session with the node in this process. Its listener is called directly, often on a shard's thread or under the node's locks. */
final class LocalSession implements NodeSession, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSession.class);

    private final String nodeId;
    private final int maxInFlight;
    private final Listener listener;
    private final CoordinatorSession session;
    private final Scheduler eventThread = new Scheduler("coordinator-events");

    /** What the node has not answered, including what this gateway no longer waits for. */
    private final AtomicInteger unanswered = new AtomicInteger();

    private volatile boolean ended;

    LocalSession(LocalCoordinator node, Events events) {
        this.nodeId = node.node().nodeId();
        this.maxInFlight = node.shards().maxInFlight();
        this.listener = events.listenTo(this, task -> eventThread.after(0, task));
        this.session = new CoordinatorSession(listener, node.gateways(), node.shards());
    }

    /** Connects on the event thread. What the node sends meanwhile is queued behind {@link Listener#onOpened}. */
    void open() {
        eventThread.after(0, () -> {
            session.open();
            listener.onOpened(maxInFlight);
            LOG.atInfo().addKeyValue("nodeId", nodeId).log("connected to the node of this process");
        });
    }

    @Override
    public String nodeId() {
        return nodeId;
    }

    @Override
    public boolean isReady() {
        return !ended && unanswered.get() < maxInFlight;
    }

    @Override
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public void send(PendingRequest request) {
        if (ended) {
            return;
        }
        unanswered.incrementAndGet();
        Consumer<CoordinatorAnswer> onAnswer = answer -> onAnswer(request.number(), answer);
        switch (request.question()) {
            case Question.Decide decide -> session.submit(decide.toSend(), decide.timeoutMillis(), onAnswer);
            case Question.ListGroups(int shard) -> session.listGroups(shard, onAnswer);
        }
    }

    private void onAnswer(long number, CoordinatorAnswer answer) {
        boolean wasFull = unanswered.getAndDecrement() >= maxInFlight;
        listener.onAnswer(number, answer);
        if (wasFull) {
            listener.onReady();
        }
    }

    @Override
    public GatewayReports reports() {
        return session;
    }

    /** Needless: the node of this process runs when this gateway does. */
    @Override
    public void ping() {}

    @Override
    public void close() {
        ended = true;
        eventThread.after(0, session::close);
        listener.onClosed();
        eventThread.shutdown();
    }
}
