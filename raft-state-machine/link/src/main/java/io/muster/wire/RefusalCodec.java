package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.session.RefusalTally;
import io.muster.session.RefusalTally.Pool;
import io.muster.session.RefusalTally.RefusedClient;
import java.util.regex.Pattern;

/** Translates tallies of refusals for the coordinator stream, a node's file and the admin API. */
public final class RefusalCodec {
    private static final Pattern LIMIT = Pattern.compile("\\(([A-Z_]{1,40})\\)");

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
                                each.getCause().isEmpty()
                                        ? storedCause(message.getError(), each.getMessage())
                                        : RefusalCause.named(each.getCause()),
                                each.getMessage(),
                                each.getAtMillis()))
                        .toList());
    }

    /** The files of nodes up to 0.5.0 have no causes, so the error and the message must tell. */
    private static RefusalCause storedCause(String error, String message) {
        if (error.equals(GroupError.GROUP_ID_NOT_FOUND.name()) && message.endsWith(" not found.")) {
            return RefusalCause.Other.NO_SUCH_GROUP;
        }
        if (message.startsWith("The group waits for the end of another cluster's claim")) {
            return RefusalCause.Other.FOREIGN_CLAIM;
        }
        boolean isFull = error.equals(GroupError.GROUP_MAX_SIZE_REACHED.name()) && !message.isEmpty();
        return LIMIT.matcher(message)
                .results()
                .map(found -> RefusalCause.named(found.group(1)))
                .map(cause -> cause == ClientLimit.TOPICS_ADDED_TO_FULL_WATCH ? ServiceLimit.WATCHED_TOPICS : cause)
                .filter(RefusalCodec::isNamedInMessages)
                .findFirst()
                .orElse(isFull ? ServiceLimit.GROUP_MAX_SIZE : RefusalCause.Other.NONE);
    }

    /** A message can quote a client, so the limits that only gateways measure are left out. */
    private static boolean isNamedInMessages(RefusalCause cause) {
        return cause.isLimit()
                && cause != ServiceLimit.MAX_CONNECTIONS
                && cause != ServiceLimit.MAX_CONNECTIONS_PER_ADDRESS
                && cause != ServiceLimit.OPEN_FILES;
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
