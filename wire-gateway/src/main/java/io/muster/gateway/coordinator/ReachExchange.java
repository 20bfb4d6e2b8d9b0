package io.muster.gateway.coordinator;

import io.muster.rpc.proto.Wire;
import io.muster.session.Reaches;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports to all nodes what this gateway can serve, and collects what the others can. A node answers every report, so this also
 * notices a silent node. The time is counted in reports, so a pause of this process blames no node. Thread-safe.
 */
final class ReachExchange {
    /** After 1.5 to 2 s, what a node has said no longer counts. */
    static final int SILENT_TICKS = 4;

    /** After 5 s, the gateway connects anew. */
    static final int LOST_TICKS = 11;

    private final String gatewayId;
    private final List<NodeAnswer> open = new CopyOnWriteArrayList<>();
    private volatile @Nullable ComparedGateway own;
    private boolean missedBrokers;
    private final AtomicInteger brokerLosses = new AtomicInteger();

    /** One node's latest answer. */
    static final class NodeAnswer {
        private final NodeSession session;
        private final AtomicInteger ticks = new AtomicInteger();

        /** Null until the node has answered. Its silence counts only from then, because it first sends all its groups. */
        private volatile Wire.@Nullable Reach others;

        NodeAnswer(NodeSession session) {
            this.session = session;
        }

        void set(Wire.Reach reach) {
            onReceived();
            others = reach;
        }

        /** A busy node's answer may be queued behind its responses, so these count too. */
        void onReceived() {
            ticks.lazySet(0);
        }

        private boolean isSilent() {
            return ticks.get() >= SILENT_TICKS;
        }
    }

    ReachExchange(String gatewayId) {
        this.gatewayId = gatewayId;
    }

    void compare(ComparedGateway gateway) {
        own = gateway;
    }

    void onOpened(NodeAnswer node) {
        open.add(node);
    }

    void onClosed(NodeAnswer node) {
        open.remove(node);
    }

    @SuppressWarnings("ReferenceEquality") // A session is known by its object.
    boolean answers(NodeSession session) {
        return open.stream().noneMatch(node -> node.session == session && node.isSilent());
    }

    /** Rises whenever the gateway begins to miss a broker. The nodes then give its broker operations to others. */
    int brokerLosses() {
        return brokerLosses.get();
    }

    /** Must be called every 500 ms, by one thread. */
    void tick(int nodes, BooleanSupplier hasAllLeaders) {
        ComparedGateway gateway = own;
        if (gateway == null) {
            return;
        }
        for (NodeAnswer node : open) {
            if (node.others != null && node.ticks.incrementAndGet() == LOST_TICKS) {
                node.session.onSilent();
            }
        }
        List<Wire.Reach> answers = open.stream()
                .filter(node -> !node.isSilent())
                .map(node -> Objects.requireNonNullElse(node.others, Reaches.NONE))
                .toList();
        Wire.Reach others = Reaches.ofAny(
                answers.stream().mapToInt(Wire.Reach::getGateways).max().orElse(0), answers);
        Wire.ReachReport report = gateway.compare(new ComparedGateway.NodeAnswers(
                gatewayId, hasAllLeaders.getAsBoolean(), nodes, answers.size(), others));
        if (report.getMissesBrokers() && !missedBrokers) {
            brokerLosses.incrementAndGet();
        }
        missedBrokers = report.getMissesBrokers();
        open.forEach(node -> node.session.reports().reach(report));
    }
}
