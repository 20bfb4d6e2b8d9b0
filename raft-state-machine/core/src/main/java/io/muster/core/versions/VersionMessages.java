package io.muster.core.versions;

import io.muster.core.limit.ClientText;
import io.muster.core.limit.ShellCommand;
import io.muster.core.state.HistoryMessages;
import io.muster.core.topology.TopologyComparison;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.topology.TopologyLoss;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion.TopicReport;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The refusals and history entries about topology versions. */
public final class VersionMessages {
    private static final int MAX_CLAUSES = 8;

    /** Three such lists leave room for the command in a client's error message. */
    private static final int MAX_LIST_LENGTH = 2_000;

    private VersionMessages() {}

    /** @param details the only part that can name topics of other versions */
    record Refusal(String reason, String details, String advice) {
        String message() {
            return reason + details + advice;
        }

        String withoutDetails() {
            return reason + "What differs is not shown, because the client may not describe all topics of the group."
                    + advice;
        }
    }

    /** Empty if the topology is accepted. */
    static Optional<Refusal> refusal(String groupId, int current, int proposed, TopologyVerdict verdict) {
        TopologyDifference difference = verdict.difference();
        return switch (verdict.outcome()) {
            case ACCEPTED -> Optional.empty();
            case NEEDS_APPROVAL -> Optional.of(needsApproval(groupId, current, proposed, verdict.reason(), difference));
            case REFUSED_BY_POLICY ->
                Optional.of(new Refusal(
                        "The topology cannot change, because " + verdict.reason() + ". ",
                        differences(current, difference),
                        ""));
            case CANNOT_RUN ->
                Optional.of(new Refusal(
                        "The changed topology cannot run. " + list(difference.obstacles()) + ". ",
                        differences(current, difference),
                        ""));
        };
    }

    private static Refusal needsApproval(
            String groupId, int current, int proposed, String reason, TopologyDifference difference) {
        String obstacles =
                difference.obstacles().isEmpty() ? "" : " What can stop tasks: " + list(difference.obstacles()) + ".";
        String losses = difference.losses().isEmpty() ? "" : " What would be lost: " + list(difference.losses()) + ".";
        String drain = difference.removedRepartitionTopics().isEmpty()
                ? ""
                : " No records are lost if all instances are stopped first, with nothing unread.";
        return new Refusal(
                "The topology needs approval as version " + proposed + ", because " + reason + ". ",
                differences(current, difference) + losses + obstacles + drain,
                " To accept it, start the instance again after this command: "
                        + ShellCommand.of("muster groups topology approve", groupId, proposed));
    }

    private static String differences(int current, TopologyDifference difference) {
        return "What differs from version " + current + ": " + list(difference.sentences()) + ".";
    }

    static String proposed(int current, int proposed, TopologyDifference difference) {
        return "version " + proposed + " is proposed to replace version " + current + ": "
                + list(difference.sentences());
    }

    static String replaced(Topology previous, Topology current) {
        return "version " + current.epoch() + " replaces version " + previous.epoch() + ": "
                + list(TopologyComparison.changes(previous, current).sentences());
    }

    static String reconfigured(int number, TopologyDifference difference) {
        return "a member joins with version " + number + ", but " + list(difference.sentences());
    }

    /** @param why what happened to the version that was current */
    static String returned(Topology replaced, Topology current, String why) {
        List<String> unread = TopologyComparison.changes(replaced, current).removedRepartitionTopics();
        List<String> stores = changelogsOnlyIn(replaced, current);
        return "version " + current.epoch() + " is current again: version " + replaced.epoch() + " " + why
                + (unread.isEmpty()
                        ? ""
                        : "; version " + current.epoch() + " does not read what is left in "
                                + HistoryMessages.abbreviated(unread))
                + (stores.isEmpty()
                        ? ""
                        : "; " + new TopologyLoss(TopologyLoss.Kind.LEFT_BEHIND, stores, List.of()).sentence());
    }

    /** What to add to the history of a roll-back; empty if no store returns. */
    static String returningStores(Topology replaced, Topology current) {
        List<String> stale = changelogsOnlyIn(current, replaced);
        return stale.isEmpty()
                ? ""
                : "; the state in " + HistoryMessages.abbreviated(stale) + " lacks what version " + replaced.epoch()
                        + " has processed";
    }

    private static List<String> changelogsOnlyIn(Topology topology, Topology other) {
        Set<String> kept = other.requiredTopics();
        return topology.subtopologies().stream()
                .flatMap(each -> each.changelogs().stream())
                .filter(name -> !kept.contains(name))
                .toList();
    }

    static String abandoned(int number, Collection<String> topics) {
        return "nobody reads " + repartitionTopic(topics) + " any more; only version " + number
                + " does, and no member runs it";
    }

    static String leftBehind(Collection<String> topics, long records) {
        if (records == 0) {
            return repartitionTopic(topics) + " was drained";
        }
        return unread(topics, records) + ": lost, unless an instance of the version that reads it runs again";
    }

    /** @param records may be {@link TopicReport#UNKNOWN} */
    static String unread(Collection<String> topics, long records) {
        return records == TopicReport.UNKNOWN
                ? "any unread records in " + repartitionTopic(topics) + ", which could not be counted"
                : records + (records == 1 ? " unread record in " : " unread records in ") + repartitionTopic(topics);
    }

    private static String repartitionTopic(Collection<String> topics) {
        return "repartition topic " + HistoryMessages.abbreviated(topics);
    }

    private static String list(List<String> clauses) {
        String first = clauses.stream().limit(MAX_CLAUSES).collect(Collectors.joining("; "));
        int more = clauses.size() - MAX_CLAUSES;
        return ClientText.truncate(first, MAX_LIST_LENGTH) + (more > 0 ? "; and " + more + " more" : "");
    }
}
