package io.muster.admin.check;

import io.muster.admin.facts.Phrases;
import io.muster.core.GroupSnapshot;
import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion.TopicReport;
import io.muster.core.versions.TopologyOverview;
import io.muster.core.versions.TopologyVerdict;
import io.muster.rpc.proto.AdminWire.TopologyCheck;
import io.muster.rpc.proto.AdminWire.TopologyCheck.Verdict;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Predicts what a group would answer to the join of a described version. The caller reads the topics and offsets that it names. */
public final class GroupDeployCheck {
    private final TopologyOverview overview;
    private final Topology current;
    private final boolean knowsProcessors;
    private final DeployComparison comparison;
    private final Optional<TopologyOverview.Entry> remembered;

    /**
     * @param overview of a group that has a topology
     * @throws IllegalArgumentException if no client could join with the described version
     */
    public GroupDeployCheck(GroupSnapshot snapshot, TopologyOverview overview, ProcessorGraph deploy) {
        if (deploy.nodes().isEmpty()) {
            throw new IllegalArgumentException(
                    "The version has only global stores, so it joins no group. Compare the files of the two versions.");
        }
        TopologyOverview.Entry entry =
                overview.find(overview.current().orElseThrow()).orElseThrow();
        Optional<ProcessorGraph> running = overview.description().flatMap(PushedDescriptionCodec::decode);
        this.overview = overview;
        this.current = entry.version().topology();
        this.knowsProcessors = running.isPresent();
        this.comparison = new DeployComparison(snapshot.group().id() + "-", current, running, deploy);
        List<Object> names = topicNames(comparison.topology());
        this.remembered = overview.versions().stream()
                .filter(each -> topicNames(each.version().topology()).equals(names))
                .reduce((earlier, later) -> earlier.equals(entry) ? earlier : later);
    }

    /** The number of the described version, if the group remembers one with its topics. */
    public Optional<Integer> version() {
        return remembered.map(entry -> entry.version().number());
    }

    /** What the described version is expected to send with its join. */
    public Topology topology() {
        return remembered.map(entry -> entry.version().topology()).orElse(comparison.topology());
    }

    /** The topics whose partitions must be counted. */
    public Set<String> topics() {
        Set<String> topics = topology().requiredTopics();
        topics.addAll(current.requiredTopics());
        overview.versions().stream()
                .filter(entry -> !entry.memberIds().isEmpty())
                .forEach(entry -> topics.addAll(entry.version().topology().requiredTopics()));
        return topics;
    }

    /** The partitions whose offsets must be read. */
    public Partitions<String> partitions(TopicFacts counts) {
        TopologyVerdict first = overview.judge(topology(), counts, TopicReport.UNKNOWN);
        return first.toCount()
                .plus(first.questions().toInspect())
                .plus(counts.partitionsOf(comparison.sourcesOfNewTables()));
    }

    /** @param offsets those of {@link #partitions} */
    public TopologyCheck result(TopicFacts counts, Reading offsets) {
        TopicFacts facts = offsets.facts(partitions(counts)).withPartitions(counts.partitions());
        long unread =
                unread(overview.judge(topology(), counts, TopicReport.UNKNOWN).toCount(), offsets);
        TopologyVerdict join = overview.judge(topology(), facts, unread);
        TopologyCheck.Builder check =
                comparison.report(join.difference(), facts).setCurrentVersion(current.epoch());
        version().ifPresent(check::setVersion);
        offsets.warning()
                .ifPresent(warning -> check.addGaps(Phrases.sentence("some offsets could not be read: " + warning)));
        if (!knowsProcessors) {
            check.addGaps(
                    "No member has described the current version, so the processors and global stores are not compared. Compare the files of the two versions too.");
        }
        return withOutcome(check, join).build();
    }

    private TopologyCheck.Builder withOutcome(TopologyCheck.Builder check, TopologyVerdict join) {
        return switch (join.outcome()) {
            case REFUSED_BY_POLICY, CANNOT_RUN ->
                check.setVerdict(Verdict.VERDICT_REFUSED).setReason(join.reason());
            case NEEDS_APPROVAL ->
                check.setVerdict(Verdict.VERDICT_NEEDS_APPROVAL).setReason(join.reason());
            case ACCEPTED ->
                remembered.filter(overview::isApproved).isPresent()
                        ? check.setVerdict(Verdict.VERDICT_APPROVED).clearReason()
                        : check;
        };
    }

    /** Transaction markers count as records. */
    private static long unread(Partitions<String> partitions, Reading offsets) {
        List<Position> read = offsets.partitions().stream()
                .filter(each -> partitions.contains(each.topic(), each.partition())
                        && each.end().isPresent())
                .toList();
        return read.size() < partitions.size()
                ? TopicReport.UNKNOWN
                : read.stream().mapToLong(GroupDeployCheck::unread).sum();
    }

    /** A commit beyond the end belongs to an earlier topic of that name. */
    private static long unread(Position position) {
        long end = position.end().getAsLong();
        long committed = position.committed().orElse(0);
        return Math.max(
                0,
                end
                        - Math.max(
                                committed > end ? 0 : committed,
                                position.logStart().orElse(0)));
    }

    /** All that a description determines of a canonical topology. */
    static List<Object> topicNames(Topology topology) {
        return topology.subtopologies().stream()
                .<Object>map(
                        each -> List.of(each.id(), each.allSources(), each.changelogs(), each.repartitionSinkTopics()))
                .toList();
    }
}
