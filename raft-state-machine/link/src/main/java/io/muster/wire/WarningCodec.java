package io.muster.wire;

import io.muster.codec.value.ValueCodec;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayWarning;
import io.muster.session.GatewayWarning.Kind;
import io.muster.session.GatewayWarning.LeaderlessOffsets;
import io.muster.session.GatewayWarning.Reported;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Translates the warnings of gateways for the coordinator stream and the admin API. */
public final class WarningCodec {
    private WarningCodec() {}

    public static Wire.Troubles encode(List<GatewayWarning> warnings) {
        Wire.Troubles.Builder message = Wire.Troubles.newBuilder();
        for (GatewayWarning warning : warnings) {
            Wire.Troubles.Warning.Builder typed =
                    warning.isTrouble() ? message.addWarningsBuilder() : message.addNotesBuilder();
            typed.setKind(warning.kind().name()).setText(warning.text());
            warning.leaderless()
                    .ifPresent(offsets -> typed.addAllLeaderlessPartitions(offsets.partitions())
                            .setOffsetsPartitions(offsets.total()));
        }
        return message.build();
    }

    public static List<GatewayWarning> decode(Wire.Troubles message) {
        return Stream.concat(message.getWarningsList().stream(), message.getNotesList().stream())
                .map(WarningCodec::decode)
                .toList();
    }

    private static GatewayWarning decode(Wire.Troubles.Warning message) {
        return message.getOffsetsPartitions() > 0
                ? new GatewayWarning(
                        new LeaderlessOffsets(message.getLeaderlessPartitionsList(), message.getOffsetsPartitions()),
                        message.getText())
                : warning(message.getKind(), message.getText());
    }

    /** Adds a warning to a node's status. */
    public static void describe(Reported reported, NodeState.Builder state) {
        var typed = reported.warning().isTrouble()
                ? state.addGatewayTroubles(reported.line()).addGatewayWarningsBuilder()
                : state.addGatewayNotesBuilder();
        typed.setGatewayId(reported.gatewayId())
                .setKind(reported.warning().kind().name())
                .setText(reported.warning().text());
    }

    /** The warnings in the status of these nodes, sorted. Each comes once, although a gateway reports it to every node. */
    public static List<Reported> in(Collection<NodeState> nodes) {
        return nodes.stream()
                .flatMap(node ->
                        Stream.concat(node.getGatewayWarningsList().stream(), node.getGatewayNotesList().stream()))
                .map(each -> new Reported(each.getGatewayId(), warning(each.getKind(), each.getText())))
                .sorted(Comparator.comparing(Reported::line))
                .distinct()
                .toList();
    }

    private static GatewayWarning warning(String kind, String text) {
        return new GatewayWarning(ValueCodec.constant(Kind.class, kind).orElse(Kind.OTHER), text);
    }
}
