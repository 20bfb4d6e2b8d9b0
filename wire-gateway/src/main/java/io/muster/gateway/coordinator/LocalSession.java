package io.muster.gateway.coordinator;

import io.muster.core.message.ClaimOutcome;
import io.muster.gateway.coordinator.PendingRequest.Question;
import io.muster.runtime.port.TopicReport;
import io.muster.session.ConnectedGateway;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.CoordinatorSession;
import io.muster.session.GatewayPresence;
import io.muster.session.LocalCoordinator;
import io.muster.session.RefusalTally;
import io.muster.session.ShardLeadership;
import io.muster.support.DaemonThreads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session with the node in this process. Heartbeats and admissions are answered on the shard's thread. Other answers and messages go, in order, to
 * the session's own thread, because handling them may be slow or the node may hold locks. Owned groups are updated synchronously, so no
 * answer overtakes them.
 */
final class LocalSession implements NodeSession, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSession.class);

    private final String gatewayId;
    private final LocalCoordinator node;
    private final Events events;
    private final ExecutorService eventThread =
            Executors.newSingleThreadExecutor(DaemonThreads.named("coordinator-events"));
    /** What the node has not answered, those included that this gateway waits for no longer. */
    private final AtomicInteger unanswered = new AtomicInteger();

    private volatile @Nullable CoordinatorSession session;
    private volatile boolean ended;

    LocalSession(String gatewayId, LocalCoordinator node, Events events) {
        this.gatewayId = gatewayId;
        this.node = node;
        this.events = events;
    }

    /** Connects; what the node sends meanwhile comes after {@link Events#onOpened}. */
    void open() {
        later(() -> {
            session = node.connect(new OwnGateway());
            events.onOpened(this, node.shards().count(), CoordinatorSession.MAX_IN_FLIGHT);
            LOG.atInfo().addKeyValue("nodeId", nodeId()).log("connected to the node of this process");
        });
    }

    @Override
    public String nodeId() {
        return node.node().nodeId();
    }

    @Override
    public boolean isReady() {
        return !ended && unanswered.get() < CoordinatorSession.MAX_IN_FLIGHT;
    }

    @Override
    public boolean hasEnded() {
        return ended;
    }

    @Override
    public void send(PendingRequest request) {
        CoordinatorSession opened = session;
        if (opened == null || ended) {
            return;
        }
        unanswered.incrementAndGet();
        if (request.question() instanceof Question.Decide decide) {
            opened.submit(decide.toSend(), answer -> answered(request.number(), answer));
        } else {
            opened.listGroups(
                    ((Question.ListGroups) request.question()).shard(), answer -> answered(request.number(), answer));
        }
    }

    /** Redirects are deferred: one that arrives while its request is being sent would cause endless resends. */
    private void answered(long number, CoordinatorAnswer answer) {
        boolean wasFull = unanswered.getAndDecrement() >= CoordinatorSession.MAX_IN_FLIGHT;
        if (answer.isCheapToDeliver()) {
            events.onAnswer(this, number, answer);
        } else {
            later(() -> events.onAnswer(this, number, answer));
        }
        if (wasFull) {
            later(() -> events.onReady(this));
        }
    }

    @Override
    public void claimReported(long operationId, ClaimOutcome outcome) {
        ifOpen(opened -> opened.claimReported(operationId, outcome));
    }

    @Override
    public void topicsReported(TopicLease lease, TopicReport report) {
        ifOpen(opened -> opened.topicsReported(lease.shard(), lease.number(), report));
    }

    @Override
    public void topicsChanged(Set<String> names, Set<String> deleted) {
        ifOpen(opened -> opened.topicsChanged(names, deleted));
    }

    @Override
    public void setWarnings(List<String> lines) {
        ifOpen(opened -> opened.setWarnings(lines));
    }

    @Override
    public void refusals(List<RefusalTally> tallies) {
        ifOpen(opened -> tallies.forEach(opened::refused));
    }

    @Override
    public void presence(GatewayPresence presence) {
        ifOpen(opened -> opened.presence(presence));
    }

    private void ifOpen(Consumer<CoordinatorSession> report) {
        CoordinatorSession opened = session;
        if (opened != null && !ended) {
            report.accept(opened);
        }
    }

    @Override
    public void close() {
        ended = true;
        later(() -> {
            CoordinatorSession opened = session;
            if (opened != null) {
                opened.close();
            }
            events.onClosed(this);
        });
        eventThread.shutdown();
    }

    private void later(Runnable task) {
        try {
            eventThread.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("the gateway is closed", e);
        }
    }

    /** This gateway as its node sees it. */
    private final class OwnGateway implements ConnectedGateway {
        @Override
        public String gatewayId() {
            return gatewayId;
        }

        /** Always ready, because a node sends few messages. */
        @Override
        public boolean isReady() {
            return !ended;
        }

        @Override
        public void leadership(ShardLeadership leadership) {
            later(() -> events.onLeadership(LocalSession.this, leadership));
        }

        @Override
        public void ownedGroups(OwnedChange change) {
            events.onOwnedGroups(LocalSession.this, change);
        }

        @Override
        public void claim(RequestedClaim task) {
            later(() -> events.onClaimRequest(LocalSession.this, task));
        }

        @Override
        public void topics(LeasedWatch watch) {
            later(() -> events.onTopicLease(LocalSession.this, watch));
        }

        @Override
        public void refreshTopics(TopicRefresh refresh) {
            later(() -> events.onTopicRefresh(LocalSession.this, refresh));
        }

        @Override
        public void liveGateways(List<GatewayPresence> gateways) {
            later(() -> events.onLiveGateways(LocalSession.this, gateways));
        }
    }
}
