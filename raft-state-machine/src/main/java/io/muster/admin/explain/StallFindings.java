package io.muster.admin.explain;

import static io.muster.admin.explain.Phrases.count;

import io.muster.core.limit.ClientText;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.Durations;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds members that do not commit while records wait, from what the samples of the lag have shown. */
record StallFindings(GroupExplanation explanation, GroupLagResponse lag) {
    private static final long NO_COMMITS_MILLIS = 120_000;

    List<Finding.Builder> all() {
        return Stream.concat(stuck(), noCommits().stream()).toList();
    }

    private Stream<Finding.Builder> stuck() {
        Set<String> absent = absentMembers();
        Map<String, List<PartitionLag>> byMember = lag.getPartitionsList().stream()
                .filter(each -> each.getStuck() && !absent.contains(each.getMemberId()))
                .collect(Collectors.groupingBy(PartitionLag::getMemberId, TreeMap::new, Collectors.toList()));
        if (byMember.size() <= GroupFacts.MAX_NAMED) {
            return byMember.values().stream()
                    .map(some -> finding(Phrases.owner(some.get(0)) + " has", some)
                            .setAdvice(advice(longest(some)))
                            .addMemberIds(some.get(0).getMemberId()));
        }
        List<PartitionLag> all =
                byMember.values().stream().flatMap(List::stream).toList();
        return Stream.of(finding(count(byMember.size(), "member") + " have", all)
                .setAdvice("Take a thread dump of one, and look for what they share, such as a system that they call.")
                .addAllMemberIds(FindingKind.limited(byMember.keySet())));
    }

    /** Their own findings say more. */
    private Set<String> absentMembers() {
        return Stream.concat(explanation.getWaitsList().stream(), explanation.getFindingsList().stream())
                .filter(finding -> FindingKind.STATIC_MEMBER_AWAY.is(finding) || FindingKind.SILENT.is(finding))
                .flatMap(finding -> finding.getMemberIdsList().stream())
                .collect(Collectors.toSet());
    }

    private Finding.Builder finding(String subject, List<PartitionLag> partitions) {
        long sinceMillis = longest(partitions).getStalledSinceMillis();
        String records = partitions.stream().allMatch(PartitionLag::hasLag)
                ? count(partitions.stream().mapToLong(PartitionLag::getLag).sum(), "record")
                : "Records";
        List<String> labels = partitions.stream().map(Phrases::partition).toList();
        return FindingKind.STUCK
                .problem(subject + " stopped committing on " + HistoryMessages.abbreviated(labels) + ". " + records
                        + " wait there, " + (partitions.size() == 1 ? "" : "some ") + "for at least "
                        + Durations.text(lag.getSampledAtMillis() - sinceMillis) + ".")
                .setSinceMillis(sinceMillis)
                .setPartitionCount(partitions.size());
    }

    private String advice(PartitionLag longest) {
        String look = "Take a thread dump of that client, and look in its log for a record that it cannot get past";
        if (!longest.hasCommittedOffset()) {
            return look + ".";
        }
        String where = look + ", at or after offset " + longest.getCommittedOffset() + " of "
                + Phrases.partition(longest) + ".";
        return explanation.getType() == AdminWire.GroupType.GROUP_TYPE_CLASSIC
                ? where
                : where + " To preview a skip of one record: muster groups seek "
                        + ClientText.shellWord(explanation.getGroupId()) + " --topic " + longest.getTopic() + ":"
                        + longest.getPartition() + " --shift-by 1";
    }

    /** Only a warning, because some applications keep their offsets elsewhere. */
    private Optional<Finding.Builder> noCommits() {
        List<PartitionLag> waiting = lag.getPartitionsList().stream()
                .filter(each -> !each.getMemberId().isEmpty()
                        && each.hasStalledSinceMillis()
                        && lag.getSampledAtMillis() - each.getStalledSinceMillis() >= NO_COMMITS_MILLIS)
                .toList();
        if (waiting.isEmpty() || lag.getPartitionsList().stream().anyMatch(PartitionLag::hasCommittedOffset)) {
            return Optional.empty();
        }
        long sinceMillis = longest(waiting).getStalledSinceMillis();
        return Optional.of(FindingKind.NO_COMMITS
                .warning("The group has never committed an offset, although records have been arriving for at least "
                        + Durations.text(lag.getSampledAtMillis() - sinceMillis) + ".")
                .setAdvice(
                        "Check that the application polls and commits. This is normal if it keeps its offsets outside Kafka.")
                .setSinceMillis(sinceMillis));
    }

    private static PartitionLag longest(List<PartitionLag> partitions) {
        return Collections.min(partitions, Comparator.comparingLong(PartitionLag::getStalledSinceMillis));
    }
}
