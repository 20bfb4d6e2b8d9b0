package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.session.RefusalTally;
import io.muster.session.RefusalTally.Pool;
import io.muster.session.RefusalTally.RefusedClient;

/** Translates tallies of refusals for the coordinator stream, a node's file and the admin API. */
public final class RefusalCodec {
    private RefusalCodec() {}

    /** Encodes a tally for a node. */
    public static Wire.RefusalTally encode(RefusalTally tally) {
        Wire.RefusalTally.Builder message = Wire.RefusalTally.newBuilder()
                .setGroupId(tally.key().groupId())
                .setRequest(tally.key().request())
                .setError(tally.key().error())
                .setGatewayId(tally.key().gatewayId())
                .setPool(tally.pool().name())
                .setCount(tally.count())
                .setFirstAtMillis(tally.firstAtMillis())
                .setLastAtMillis(tally.lastAtMillis());
        tally.clients()
                .forEach(each -> message.addClientsBuilder()
                        .setClient(ValueCodec.encode(each.client()))
                        .setMemberId(each.memberId())
                        .setCause(each.cause().name())
                        .setMessage(each.message())
                        .setAtMillis(each.atMillis()));
        return message.build();
    }

    /** Decodes a tally; never fails. */
    public static RefusalTally decode(Wire.RefusalTally message) {
        return new RefusalTally(
                new RefusalTally.Key(
                        message.getGroupId(), message.getRequest(), message.getError(), message.getGatewayId()),
                ValueCodec.constant(Pool.class, message.getPool()).orElse(Pool.UNKNOWN_GROUP),
                message.getCount(),
                message.getFirstAtMillis(),
                message.getLastAtMillis(),
                message.getClientsList().stream()
                        .map(each -> new RefusedClient(
                                ValueCodec.decode(each.getClient()),
                                each.getMemberId(),
                                NameCodec.decodeCause(each.getCause(), message.getError(), each.getMessage()),
                                each.getMessage(),
                                each.getAtMillis()))
                        .toList());
    }

    /** Encodes a tally for operators. */
    public static AdminWire.Refusal describe(RefusalTally tally) {
        AdminWire.Refusal.Builder message = AdminWire.Refusal.newBuilder()
                .setRequest(tally.key().request())
                .setError(tally.key().error())
                .setCount(tally.count())
                .setFirstAtMillis(tally.firstAtMillis())
                .setLastAtMillis(tally.lastAtMillis());
        tally.clients()
                .forEach(each -> message.addClientsBuilder()
                        .setClientId(each.client().clientId())
                        .setClientHost(each.client().clientHost())
                        .setMemberId(each.memberId())
                        .setCause(each.cause().name())
                        .setMessage(each.message())
                        .setAtMillis(each.atMillis()));
        return message.build();
    }
}
