package io.muster.core.versions;

import io.muster.core.message.BrokerQuestion.CheckTopics;
import io.muster.core.message.StreamsCommand.UnreadRecordsCounted;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyPolicy;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.TopicReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Has the gateway of a join ask the brokers what a verdict rests on, and stores its report with the version. */
public final class TopicReports {
    /** How long a report is used, in milliseconds. */
    private static final long LIFETIME_MILLIS = 10_000;

    private TopicReports() {}

    /** The verdict on the version's last report, however old, and on the partition counts that are known now. */
    static TopologyVerdict verdict(VersionedGroup group, TopologyPolicy policy, KnownTopics topics, Topology next) {
        Map<String, Integer> counts = new HashMap<>();
        group.topologies().requiredTopicsWith(next).stream()
                .filter(name -> !topics.isUnknown(name))
                .forEach(name -> counts.put(name, topics.partitions(name)));
        Optional<TopicReport> report =
                group.topologies().versions().find(next.epoch()).flatMap(TopologyVersion::report);
        return TopologyVerdict.of(
                group,
                policy,
                next,
                report.map(TopicReport::facts).orElse(TopicFacts.NONE).withPartitions(counts),
                report.map(TopicReport::records).orElse(TopicReport.UNKNOWN));
    }

    /** Whether the verdict needs a report, and the version has none that is still valid. One that an earlier release stored may have no answers. */
    static boolean isDue(GroupDraft draft, int number, TopologyVerdict verdict) {
        CheckTopics request = request(draft, number, verdict);
        return !request.isEmpty()
                && validFacts(draft, number, request.historySequence())
                        .filter(facts -> facts.fingerprint() == 0
                                || facts.fingerprint() == request.questions().fingerprint())
                        .isEmpty();
    }

    /** A member that joins or returns adds to the history, which makes an earlier report invalid. */
    static CheckTopics request(GroupDraft draft, int number, TopologyVerdict verdict) {
        boolean isWritten = RepartitionsToDrain.hasWriter(
                VersionedGroup.of(draft), verdict.toCount().byKey().keySet());
        return new CheckTopics(
                number,
                isWritten ? TopicReport.WHILE_WRITTEN : draft.group().history().nextSequence(),
                verdict.toCount(),
                verdict.questions());
    }

    /** Of the reports for several threads that join together, the first is enough. */
    public static void onReport(GroupDraft draft, UnreadRecordsCounted counted) {
        TopicFacts facts = counted.facts();
        boolean isRepeated = validFacts(draft, counted.version(), counted.historySequence())
                .filter(known -> known.fingerprint() == facts.fingerprint())
                .isPresent();
        if (!isRepeated) {
            TopicReport report =
                    new TopicReport(counted.records(), draft.clock().wallMillis(), counted.historySequence(), facts);
            VersionRecords.stored(draft)
                    .find(counted.version())
                    .ifPresent(version -> draft.emit(new TopologyVersionSet(version.withReport(report))));
        }
    }

    private static Optional<TopicFacts> validFacts(GroupDraft draft, int number, long historySequence) {
        return VersionRecords.stored(draft)
                .find(number)
                .flatMap(TopologyVersion::report)
                .filter(report -> report.historySequence() == historySequence
                        && !draft.clock().hasPassedSince(report.countedAtMillis(), LIFETIME_MILLIS))
                .map(TopicReport::facts);
    }
}
