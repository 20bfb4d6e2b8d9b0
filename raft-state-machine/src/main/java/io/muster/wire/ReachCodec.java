package io.muster.wire;

import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.Wire;
import io.muster.session.Reach;
import io.muster.session.ReachReport;
import java.util.TreeSet;

/** Translates what gateways can serve. */
public final class ReachCodec {
    private ReachCodec() {}

    public static Wire.ReachReport encode(ReachReport report) {
        return Wire.ReachReport.newBuilder()
                .setPool(report.pool())
                .setReach(encode(report.reach()))
                .setMissesBrokers(report.missesBrokers())
                .build();
    }

    public static Wire.Reach encode(Reach reach) {
        return Wire.Reach.newBuilder()
                .setGateways(reach.gateways())
                .setLeaders(reach.leaders())
                .addAllBrokerIds(new TreeSet<>(reach.brokerIds()))
                .addAllSilentClients(new TreeSet<>(reach.silentClients()))
                .addAllConnectedClients(new TreeSet<>(reach.connectedClients()))
                // A gateway of 0.4 steps aside if clients look up a broker that no gateway reports as used.
                .addAllUsedBrokerIds(new TreeSet<>(reach.brokerIds()))
                .setComplete(reach.complete())
                .build();
    }

    public static ReachReport decode(Wire.ReachReport message) {
        return new ReachReport(message.getPool(), decode(message.getReach()), message.getMissesBrokers());
    }

    public static Reach decode(Wire.Reach message) {
        return new Reach(
                message.getGateways(),
                message.getLeaders(),
                SafeCopies.setOf(message.getBrokerIdsList()),
                SafeCopies.setOf(message.getSilentClientsList()),
                SafeCopies.setOf(message.getConnectedClientsList()),
                message.getComplete());
    }
}
