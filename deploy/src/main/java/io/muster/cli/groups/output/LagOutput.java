package io.muster.cli.groups.output;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.LagSample;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.support.Printable;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What {@code muster groups lag} prints. */
public final class LagOutput {
    private static final int INCOMPLETE = 3;
    private static final int MAX_PAST = 4;
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);
    private static final String NL = System.lineSeparator();

    private LagOutput() {}

    public static Output of(String groupId, GroupLagResponse lag) {
        Json json = new Json()
                .put("groupId", groupId)
                .put("totalLag", lag.getTotalLag())
                .put("estimatedLag", lag.getEstimatedLag())
                .put("uncountedRecords", lag.getUncountedRecords())
                .put("catchUpMillis", lag.hasCatchUpMillis() ? lag.getCatchUpMillis() : null)
                .put("lagMillis", lag.hasLagMillis() ? lag.getLagMillis() : null)
                .put("lagMillisIsLowerBound", lag.getLagMillisIsLowerBound())
                .put("trouble", lag.getTrouble())
                .putEach("past", lag.getPastList(), LagOutput::json)
                .putEach("partitions", lag.getPartitionsList(), LagOutput::json);
        return new Output(text(groupId, lag), json, lag.getTrouble().isEmpty() ? 0 : INCOMPLETE);
    }

    private static String text(String groupId, GroupLagResponse lag) {
        if (lag.getPartitionsCount() == 0) {
            return "Group " + groupId + " has neither partitions nor committed offsets.";
        }
        Table table = new Table("TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "MEMBER", "CLIENT", "BEHIND");
        for (PartitionLag each : lag.getPartitionsList()) {
            table.row(
                    each.getTopic(),
                    each.getPartition(),
                    each.hasCommittedOffset() ? each.getCommittedOffset() : "-",
                    each.hasEndOffset() ? each.getEndOffset() : "-",
                    each.hasLag() ? (each.getLagIsEstimate() ? "~" : "") + each.getLag() : "-",
                    Table.orDash(each.getMemberId()),
                    Table.orDash(each.getClientId()),
                    behind(each)
                            + cause(each)
                            + (each.getDeletedUnread() > 0 ? ", " + each.getDeletedUnread() + " deleted unread" : ""));
        }
        String missing =
                lag.getTrouble().isEmpty() ? "" : NL + "End offsets are missing: " + Printable.line(lag.getTrouble());
        return table + NL + NL + "Total lag: " + lag.getTotalLag() + past(lag) + notes(lag) + missing;
    }

    private static String notes(GroupLagResponse lag) {
        String where = " in partitions without a committed offset";
        return (lag.getEstimatedLag() > 0 ? NL + "Estimated: " + lag.getEstimatedLag() + " of the total," + where : "")
                + (lag.getUncountedRecords() > 0
                        ? NL + "Uncounted: up to " + lag.getUncountedRecords() + " more," + where
                        : "")
                + (lag.hasCatchUpMillis()
                        ? NL + "Time left: about " + GroupTable.behind(lag.getCatchUpMillis(), false)
                        : "");
    }

    private static String cause(PartitionLag lag) {
        return switch (lag.getProgress()) {
            case PROGRESS_UNSPECIFIED, PROGRESS_OK, PROGRESS_BEHIND, UNRECOGNIZED -> lag.getStuck() ? ", stuck" : "";
            default -> ", " + EnumNames.words(lag.getProgress());
        };
    }

    private static String behind(PartitionLag lag) {
        return lag.hasLagMillis() ? GroupTable.behind(lag.getLagMillis(), lag.getLagMillisIsLowerBound()) : "-";
    }

    /** Some samples, spread over the whole past and newest first. The last one is this reading. */
    private static String past(GroupLagResponse lag) {
        int earlier = lag.getPastCount() - 1;
        int shown = Math.min(MAX_PAST, earlier);
        if (shown < 1) {
            return "";
        }
        return IntStream.rangeClosed(1, shown)
                .mapToObj(step -> lag.getPast(earlier - step * earlier / shown))
                .map(sample -> sample.getLag() + " at " + CLOCK.format(Instant.ofEpochMilli(sample.getAtMillis())))
                .collect(Collectors.joining(", ", NL + "Before:    ", " (UTC)"));
    }

    private static Json json(LagSample sample) {
        return new Json()
                .put("at", Json.time(sample.getAtMillis()))
                .put("lag", sample.getLag())
                .put("lagMillis", sample.getLagMillis());
    }

    private static Json json(PartitionLag lag) {
        return new Json()
                .put("topic", lag.getTopic())
                .put("partition", lag.getPartition())
                .put("committedOffset", lag.hasCommittedOffset() ? lag.getCommittedOffset() : null)
                .put("endOffset", lag.hasEndOffset() ? lag.getEndOffset() : null)
                .put("lag", lag.hasLag() ? lag.getLag() : null)
                .put("lagIsEstimate", lag.getLagIsEstimate())
                .put("uncountedRecords", lag.getUncountedRecords())
                .put("catchUpMillis", lag.hasCatchUpMillis() ? lag.getCatchUpMillis() : null)
                .put("lagMillis", lag.hasLagMillis() ? lag.getLagMillis() : null)
                .put("lagMillisIsLowerBound", lag.getLagMillisIsLowerBound())
                .put("stalledSince", lag.hasStalledSinceMillis() ? Json.time(lag.getStalledSinceMillis()) : null)
                .put("stuck", lag.getStuck())
                .put("progress", EnumNames.constant(lag.getProgress()))
                .put("logStartOffset", lag.hasLogStartOffset() ? lag.getLogStartOffset() : null)
                .put("lastStableOffset", lag.hasLastStableOffset() ? lag.getLastStableOffset() : null)
                .put("deletedUnread", lag.getDeletedUnread())
                .put("memberId", lag.getMemberId().isEmpty() ? null : lag.getMemberId())
                .put("clientId", lag.getMemberId().isEmpty() ? null : lag.getClientId());
    }
}
