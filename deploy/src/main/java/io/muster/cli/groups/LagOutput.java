package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.support.Printable;
import java.util.LinkedHashMap;
import java.util.Map;

/** What {@code muster groups lag} prints. */
final class LagOutput {
    private static final int INCOMPLETE = 3;
    private static final String NL = System.lineSeparator();

    private LagOutput() {}

    static Output of(String groupId, GroupLagResponse lag) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("groupId", groupId);
        json.put("totalLag", lag.getTotalLag());
        json.put("trouble", lag.getTrouble());
        json.put(
                "partitions",
                lag.getPartitionsList().stream().map(LagOutput::json).toList());
        return new Output(text(groupId, lag), Json.write(json), lag.getTrouble().isEmpty() ? 0 : INCOMPLETE);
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
                    each.getMemberId().isEmpty() ? "-" : each.getMemberId(),
                    each.getClientId().isEmpty() ? "-" : each.getClientId());
        }
        String missing =
                lag.getTrouble().isEmpty() ? "" : NL + "End offsets are missing: " + Printable.line(lag.getTrouble());
        return table + NL + NL + "Total lag: " + lag.getTotalLag() + missing;
    }

    private static Map<String, Object> json(PartitionLag lag) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("topic", lag.getTopic());
        json.put("partition", lag.getPartition());
        json.put("committedOffset", lag.hasCommittedOffset() ? lag.getCommittedOffset() : null);
        json.put("endOffset", lag.hasEndOffset() ? lag.getEndOffset() : null);
        json.put("lag", lag.hasLag() ? lag.getLag() : null);
        json.put("memberId", lag.getMemberId().isEmpty() ? null : lag.getMemberId());
        json.put("clientId", lag.getMemberId().isEmpty() ? null : lag.getClientId());
        return json;
    }
}
