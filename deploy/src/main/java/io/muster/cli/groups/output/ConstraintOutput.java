package io.muster.cli.groups.output;

import static io.muster.cli.client.Table.orDash;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.core.state.HistoryMessages;
import io.muster.rpc.proto.AdminWire.Constraint;
import io.muster.rpc.proto.AdminWire.ConstraintProgress;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.ListConstraintsResponse;
import io.muster.rpc.proto.AdminWire.PartitionScope;
import io.muster.support.Printable;
import io.muster.wire.ConstraintCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Pauses and drains as a table and as JSON. */
public final class ConstraintOutput {
    private static final String NL = System.lineSeparator();

    private ConstraintOutput() {}

    /** What {@code muster groups constraints} prints. */
    public static Output of(String groupId, ListConstraintsResponse list) {
        String text = list.getConstraintsCount() == 0
                ? Printable.line("Group " + groupId + " has no pauses and no drains.")
                : text(list);
        Json json = new Json()
                .put("groupId", groupId)
                .putEach("constraints", list.getConstraintsList(), ConstraintOutput::withProgress)
                .put("paused", GroupJson.assignment(list.getPaused(), list.getType()));
        return new Output(text, json);
    }

    static String text(ListConstraintsResponse list) {
        Table table = new Table("KIND", "OF", "STATE", "SET BY", "SINCE", "UNTIL", "NOTE");
        List<String> remarks = new ArrayList<>();
        for (ConstraintProgress progress : list.getConstraintsList()) {
            Constraint constraint = progress.getConstraint();
            table.row(
                    EnumNames.words(constraint.getKind()),
                    subject(constraint),
                    EnumNames.words(progress.getState()),
                    constraint.getSetBy(),
                    RefusalOutput.toSeconds(constraint.getSinceMillis()),
                    constraint.hasUntilMillis() ? RefusalOutput.toSeconds(constraint.getUntilMillis()) : "-",
                    orDash(constraint.getNote()));
            if (!progress.getText().isEmpty()) {
                remarks.add(Printable.line(progress.getText()));
            }
        }
        if (!list.getPaused().equals(GroupDetails.Assignment.getDefaultInstance())) {
            remarks.add(0, Printable.line("Paused now: " + String.join(" ", GroupText.assignment(list.getPaused()))));
        }
        return remarks.isEmpty() ? table.toString() : table + NL + NL + String.join(NL, remarks);
    }

    public static Json withProgress(ConstraintProgress progress) {
        return json(progress.getConstraint())
                .put("state", EnumNames.constant(progress.getState()))
                .put("progress", progress.getText())
                .put("awaitedMemberIds", progress.getMemberIdsList());
    }

    public static Json json(Constraint constraint) {
        return new Json()
                .put("id", constraint.getId())
                .put("kind", EnumNames.constant(constraint.getKind()))
                .put("scope", json(constraint.getScope()))
                .put("except", json(constraint.getExcept()))
                .put("memberIds", constraint.getMemberIdsList())
                .put("setBy", constraint.getSetBy())
                .put("since", Json.time(constraint.getSinceMillis()))
                .put("until", constraint.hasUntilMillis() ? Json.time(constraint.getUntilMillis()) : null)
                .put("note", constraint.getNote())
                .put("summary", constraint.getSummary());
    }

    private static Json json(PartitionScope scope) {
        Map<String, Object> partitions = new TreeMap<>();
        scope.getPartitionsList().forEach(some -> partitions.put(some.getTopic(), some.getPartitionsList()));
        return new Json()
                .put("all", scope.getAll())
                .put("topics", scope.getTopicsList())
                .put("partitions", partitions);
    }

    private static String subject(Constraint constraint) {
        if (constraint.getMemberIdsCount() > 0) {
            return HistoryMessages.abbreviated(constraint.getMemberIdsList());
        }
        String except = ConstraintCodec.decode(constraint.getExcept()).text();
        return ConstraintCodec.decode(constraint.getScope()).text() + (except.isEmpty() ? "" : " except " + except);
    }
}
