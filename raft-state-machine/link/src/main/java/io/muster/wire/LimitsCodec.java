package io.muster.wire;

import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;

/** Translates a gateway's report on its limits for the admin API. */
public final class LimitsCodec {
    private LimitsCodec() {}

    /** Keeps the limits that only a later release knows. */
    public static AdminWire.GatewayLimits describe(Wire.Limits limits) {
        AdminWire.GatewayLimits.Builder message = AdminWire.GatewayLimits.newBuilder();
        limits.getUsesList()
                .forEach(use -> message.addUsesBuilder()
                        .setLimit(use.getLimit())
                        .setUsed(use.getUsed())
                        .setMax(use.getMax())
                        .setRefusals(use.getRefusals())
                        .setFirstMinutesAgo(use.getFirstMinutesAgo())
                        .setLastMinutesAgo(use.getLastMinutesAgo())
                        .setLastRefusal(use.getLastRefusal()));
        return message.build();
    }
}
