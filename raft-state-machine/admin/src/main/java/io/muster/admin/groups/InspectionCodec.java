package io.muster.admin.groups;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.muster.core.message.GroupInspection;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.rpc.proto.Wire;
import io.muster.wire.DescriptionCodec;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Encodes the answer of the deprecated InspectGroup, which holds only what its callers know. */
final class InspectionCodec {
    /** Callers fail on any other reason. */
    private static final Set<Reason> KNOWN_REASONS = EnumSet.of(
            Reason.JOINED,
            Reason.LEFT,
            Reason.SESSION_EXPIRED,
            Reason.REVOCATION_TIMED_OUT,
            Reason.REMOVED_BY_OPERATOR,
            Reason.FENCED,
            Reason.SUBSCRIPTION_CHANGED,
            Reason.MEMBER_CHANGED,
            Reason.TOPICS_CHANGED,
            Reason.TOPOLOGY_CHANGED,
            Reason.TASKS_ORPHANED,
            Reason.CONFIGURATION_CHANGED,
            Reason.TASKS_CAUGHT_UP,
            Reason.DELETED);

    private static final Parser<Wire.Inspection> PARSER = DiscardUnknownFieldsParser.wrap(Wire.Inspection.parser());

    private InspectionCodec() {}

    /** Reuses the descriptions that gateways get: mixed releases keep their field numbers fixed. */
    static Wire.Inspection encode(GroupInspection group) {
        List<HistoryEntry> history = group.history().stream()
                .filter(entry -> KNOWN_REASONS.contains(entry.reason()))
                .map(HistoryEntry::untyped)
                .toList();
        Wire.InspectedGroup internal = DescriptionCodec.encode(
                new GroupInspection(group.description(), group.claim(), group.waiting(), history));
        try {
            return PARSER.parseFrom(internal.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("InspectedGroup no longer has the fields of Inspection", e);
        }
    }
}
