package io.muster.cli.groups;

import io.muster.cli.client.Table;
import io.muster.core.limit.ClientText;
import io.muster.core.state.HistoryMessages;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.TopologyDifference;
import io.muster.rpc.proto.AdminWire.TopologyVersion;
import io.muster.support.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The versions of a topology as text and tables. */
final class TopologyText {
    private static final String NL = System.lineSeparator();

    private TopologyText() {}

    static String overview(GroupTopology topology) {
        List<String> parts = new ArrayList<>();
        parts.add(Stream.of(
                        "Group:   " + topology.getGroupId(),
                        "Policy:  " + topology.getPolicy(),
                        "Version: " + current(topology))
                .map(Printable::line)
                .collect(Collectors.joining(NL)));
        if (topology.getVersionsCount() > 0) {
            parts.add(versions(topology.getVersionsList()));
        }
        topology.getDifferencesList().forEach(difference -> parts.add(text(difference)));
        topology.getVersionsList().stream()
                .filter(TopologyText::isRefused)
                .forEach(version -> parts.add("To let version " + version.getVersion() + " join:" + NL
                        + Printable.line("  muster groups topology approve "
                                + ClientText.shellWord(topology.getGroupId()) + " " + version.getVersion())));
        if (topology.getDriftCount() > 0) {
            parts.add(drift(topology.getDriftList()));
        }
        topology.getGapsList().forEach(gap -> parts.add(ExplainOutput.wrap("", gap)));
        return String.join(NL + NL, parts);
    }

    static String differences(GroupTopology topology) {
        return topology.getDifferencesList().stream().map(TopologyText::text).collect(Collectors.joining(NL + NL));
    }

    private static String current(GroupTopology topology) {
        if (!topology.hasCurrentVersion()) {
            return "none; the next member brings it";
        }
        int all = 0;
        int current = 0;
        for (TopologyVersion version : topology.getVersionsList()) {
            all += version.getMembersCount();
            current += version.getVersion() == topology.getCurrentVersion() ? version.getMembersCount() : 0;
        }
        return topology.getCurrentVersion() + (current == all ? "" : ", on " + current + " of " + all + " threads");
    }

    private static String versions(List<TopologyVersion> versions) {
        Table table = new Table("VERSION", "STATE", "SINCE", "THREADS", "ACTIVE TASKS", "INSTANCES");
        versions.forEach(version -> table.row(
                version.getVersion(),
                words(version.getState().name().replace("STATE_", "")) + (version.getApproved() ? ", approved" : ""),
                version.hasSinceMillis() ? RefusalOutput.toSeconds(version.getSinceMillis()) : "-",
                version.getMembersCount(),
                version.getMembersList().stream()
                        .mapToInt(TopologyVersion.Member::getActiveTasks)
                        .sum(),
                Table.orDash(instances(version))));
        return table.toString();
    }

    /** Streams makes a thread's client id from the instance's, by appending {@code -StreamThread-N-consumer}. */
    private static String instances(TopologyVersion version) {
        Map<String, String> byProcess = new TreeMap<>();
        version.getMembersList()
                .forEach(member -> byProcess.putIfAbsent(
                        member.getProcessId(),
                        member.getClientId().replaceFirst("-StreamThread-[0-9]+-consumer$", "") + " at "
                                + member.getClientHost().replaceFirst("^/", "")));
        return HistoryMessages.abbreviated(byProcess.values().stream().sorted().toList());
    }

    private static boolean isRefused(TopologyVersion version) {
        return !version.getApproved()
                && (version.getState() == TopologyVersion.State.STATE_PROPOSED
                        || version.getState() == TopologyVersion.State.STATE_ROLLED_BACK);
    }

    private static String text(TopologyDifference difference) {
        List<String> lines = new ArrayList<>();
        lines.add("From version " + difference.getFromVersion() + " to " + difference.getToVersion() + ": "
                + words(difference.getVerdict().name().replace("VERDICT_", "")));
        difference.getChangesList().forEach(change -> lines.add(ExplainOutput.wrap("  change  ", change)));
        difference.getLossesList().forEach(loss -> lines.add(ExplainOutput.wrap("  loss    ", loss)));
        return String.join(NL, lines);
    }

    private static String drift(List<GroupTopology.Drift> drift) {
        Table table = new Table("INTERNAL TOPIC", "CONFIG", "IN THE TOPOLOGY", "AT THE BROKERS");
        drift.forEach(each -> table.row(
                each.getTopic(), each.getConfig(), Table.orDash(each.getWanted()), Table.orDash(each.getActual())));
        return table.toString();
    }

    private static String words(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
