package io.muster.wire;

import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.session.LimitUse;
import java.util.List;

/** Translates a gateway's report on its limits, for the coordinator stream and the admin API. */
public final class LimitsCodec {
    private LimitsCodec() {}

    /** Encodes a report for a node. */
    public static Wire.Limits encode(List<LimitUse> limits) {
        Wire.Limits.Builder message = Wire.Limits.newBuilder();
        limits.forEach(use -> message.addUsesBuilder()
                .setLimit(use.limit())
                .setUsed(use.used())
                .setMax(use.max())
                .setRefusals(use.refusals())
                .setFirstMinutesAgo(use.firstMinutesAgo())
                .setLastMinutesAgo(use.lastMinutesAgo())
                .setLastRefusal(use.lastRefusal()));
        return message.build();
    }

    /** Keeps the limits that only a later release knows. */
    public static List<LimitUse> decode(Wire.Limits message) {
        return message.getUsesList().stream()
                .map(use -> new LimitUse(
                        use.getLimit(),
                        use.getUsed(),
                        use.getMax(),
                        use.getRefusals(),
                        use.getFirstMinutesAgo(),
                        use.getLastMinutesAgo(),
                        use.getLastRefusal()))
                .toList();
    }

    /** Encodes a report for operators. */
    public static AdminWire.GatewayLimits describe(List<LimitUse> limits) {
        AdminWire.GatewayLimits.Builder message = AdminWire.GatewayLimits.newBuilder();
        limits.forEach(use -> message.addUsesBuilder()
                .setLimit(use.limit())
                .setUsed(use.used())
                .setMax(use.max())
                .setRefusals(use.refusals())
                .setFirstMinutesAgo(use.firstMinutesAgo())
                .setLastMinutesAgo(use.lastMinutesAgo())
                .setLastRefusal(use.lastRefusal()));
        return message.build();
    }
}
