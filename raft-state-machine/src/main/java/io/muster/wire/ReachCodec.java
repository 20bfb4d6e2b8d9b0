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
                .setMissesClients(report.missesClients())
                .build();
    }

    public static Wire.Reach encode(Reach reach) {
        return Wire.Reach.newBuilder()
                .setGateways(reach.gateways())
                .setLeaders(reach.leaders())
                .addAllBrokerIds(new TreeSet<>(reach.brokerIds()))
                .addAllSilentClients(new TreeSet<>(reach.silentClients()))
                .addAllConnectedClients(new TreeSet<>(reach.connectedClients()))
                .addAllSoughtBrokerIds(new TreeSet<>(reach.soughtBrokerIds()))
                .addAllUsedBrokerIds(new TreeSet<>(reach.usedBrokerIds()))
                .setComplete(reach.complete())
                .build();
    }

    public static ReachReport decode(Wire.ReachReport message) {
        return new ReachReport(
                message.getPool(), decode(message.getReach()), message.getMissesBrokers(), message.getMissesClients());
    }

    public static Reach decode(Wire.Reach message) {
        return new Reach(
                message.getGateways(),
                message.getLeaders(),
                SafeCopies.setOf(message.getBrokerIdsList()),
                SafeCopies.setOf(message.getSilentClientsList()),
                SafeCopies.setOf(message.getConnectedClientsList()),
                SafeCopies.setOf(message.getSoughtBrokerIdsList()),
                SafeCopies.setOf(message.getUsedBrokerIdsList()),
                message.getComplete());
    }
}
