package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.gateway.release.ClaimRemover.Report;
import io.muster.support.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What {@link DirectRelease} prints. */
record DirectReleaseOutput(String cluster, boolean executed) {
    /** @param notListed why there may be further groups */
    Output of(Report report, List<String> notListed) {
        Map<String, Integer> others = new TreeMap<>();
        report.foreign().values().forEach(name -> others.merge(name, 1, Integer::sum));
        List<String> lines = new ArrayList<>(report.released().isEmpty() ? none() : released(report));
        if (!report.failed().isEmpty()) {
            Table table = new Table("NOT RELEASED", "REASON");
            report.failed().forEach(table::row);
            lines.add(table.toString());
        }
        others.forEach((name, groups) ->
                lines.add(Printable.line("Left alone: " + groups + " group(s) of the cluster " + name + ".")));
        notListed.forEach(reason -> lines.add(Printable.line("There may be more groups. " + reason)));
        Json json = new Json()
                .put("cluster", cluster)
                .put(executed ? "released" : "wouldRelease", report.released().keySet())
                .putEach(
                        "notReleased",
                        report.failed().entrySet(),
                        group -> new Json().put("groupId", group.getKey()).put("reason", group.getValue()))
                .putEach(
                        "otherClusters",
                        others.entrySet(),
                        other -> new Json().put("name", other.getKey()).put("groups", other.getValue()))
                .put("notListed", notListed);
        return new Output(
                String.join(System.lineSeparator(), lines),
                json,
                report.failed().isEmpty() && notListed.isEmpty() ? 0 : Output.INCOMPLETE_EXIT);
    }

    private List<String> none() {
        return List.of("Found no claim of the cluster " + cluster
                + " that can be released. Only brokers show claims; Muster's gateways hide them.");
    }

    private List<String> released(Report report) {
        Table table = new Table("GROUP", executed ? "REMOVED" : "TO REMOVE", "OTHER MEMBERS");
        report.released()
                .forEach((groupId, group) ->
                        table.row(groupId, String.join(", ", group.instanceIds()), group.otherMembers()));
        int count = report.released().size();
        return List.of(
                table.toString(),
                executed
                        ? "Released " + count + " group(s). Their offsets are unchanged."
                        : "Nothing has changed. With --execute, these " + count + " group(s) are released.",
                "Pauses do not apply at the brokers, and only a node can name them.",
                "If the cluster still runs, stop it, or it takes back the groups that have members at its gateways.");
    }
}
