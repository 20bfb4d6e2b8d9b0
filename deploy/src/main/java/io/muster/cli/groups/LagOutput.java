package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.support.Printable;

/** What {@code muster groups lag} prints. */
final class LagOutput {
    private static final int INCOMPLETE = 3;
    private static final String NL = System.lineSeparator();

    private LagOutput() {}

    static Output of(String groupId, GroupLagResponse lag) {
        Json json = new Json()
                .put("groupId", groupId)
                .put("totalLag", lag.getTotalLag())
                .put("trouble", lag.getTrouble())
                .putEach("partitions", lag.getPartitionsList(), LagOutput::json);
        return new Output(text(groupId, lag), json, lag.getTrouble().isEmpty() ? 0 : INCOMPLETE);
    }

    private static String text(String groupId, GroupLagResponse lag) {
        if (lag.getPartitionsCount() == 0) {
            return "Group " + groupId + " has neither partitions nor committed offsets.";
        }
        Table table = new Table("TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "MEMBER", "CLIENT");
        for (PartitionLag each : lag.getPartitionsList()) {
            table.row(
                    each.getTopic(),
                    each.getPartition(),
                    each.hasCommittedOffset() ? each.getCommittedOffset() : "-",
                    each.hasEndOffset() ? each.getEndOffset() : "-",
                    each.hasLag() ? each.getLag() : "-",
                    Table.orDash(each.getMemberId()),
                    Table.orDash(each.getClientId()));
        }
        String missing =
                lag.getTrouble().isEmpty() ? "" : NL + "End offsets are missing: " + Printable.line(lag.getTrouble());
        return table + NL + NL + "Total lag: " + lag.getTotalLag() + missing;
    }

    private static Json json(PartitionLag lag) {
        return new Json()
                .put("topic", lag.getTopic())
                .put("partition", lag.getPartition())
                .put("committedOffset", lag.hasCommittedOffset() ? lag.getCommittedOffset() : null)
                .put("endOffset", lag.hasEndOffset() ? lag.getEndOffset() : null)
                .put("lag", lag.hasLag() ? lag.getLag() : null)
                .put("memberId", lag.getMemberId().isEmpty() ? null : lag.getMemberId())
                .put("clientId", lag.getMemberId().isEmpty() ? null : lag.getClientId());
    }
}
