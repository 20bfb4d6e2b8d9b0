package io.muster.core.versions;

import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.KnownTopics;
import io.muster.core.topology.CanonicalTopology;
import io.muster.core.topology.TopologyComparison;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.Bytes;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupType;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.TopicQuestions;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyPolicy;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** What an operator sees of a Streams group's topologies. Epochs that clients chose appear as versions too. Immutable. */
public final class TopologyOverview {
    private final Group group;
    private final VersionedGroup streams;
    private final TopologyPolicy policy;
    private final TopologyVersions versions;

    /** @param memberIds the members that run it */
    public record Entry(TopologyVersion version, List<String> memberIds) {}

    private TopologyOverview(Group group, TopologyPolicy policy) {
        this.group = group;
        this.streams = VersionedGroup.of(group);
        this.policy = policy;
        this.versions = streams.isVersioned() ? streams.topologies().versions() : ofEpochs(streams);
    }

    /** Empty unless it is a Streams group. */
    public static Optional<TopologyOverview> of(Group group, CoordinatorConfig config) {
        return group.is(GroupType.STREAMS)
                ? Optional.of(new TopologyOverview(group, GroupConfigs.topologyPolicy(group, config)))
                : Optional.empty();
    }

    private static TopologyVersions ofEpochs(VersionedGroup group) {
        TopologyVersions versions = TopologyVersions.NONE;
        int previous = TopologyVersion.NONE;
        for (int epoch : group.topologies().byEpoch().keySet()) {
            State state = epoch == VersionRecords.currentNumber(group) ? State.CURRENT : State.OLD;
            versions = versions.with(
                    VersionRecords.unrecorded(group.topologies().find(epoch).orElseThrow(), state)
                            .withReplaced(previous));
            previous = epoch;
        }
        return versions;
    }

    /** False until a second topology appears, and if the clients send topology epochs of their own. */
    public boolean isNumberedByMuster() {
        return streams.isVersioned();
    }

    public TopologyPolicy policy() {
        return policy;
    }

    /** Empty if the group has no topology. */
    public OptionalInt current() {
        return versions.current();
    }

    /** What a member of the current version has pushed (KIP-1331). */
    public Optional<Bytes> description() {
        return streams.topology()
                .map(current -> streams.topologies().descriptions().get(current.epoch()));
    }

    /** The version that the current one replaced, to which a roll-back goes. */
    public Optional<TopologyVersion> previous() {
        return versions.previous();
    }

    /** Ordered by number. */
    public List<Entry> versions() {
        return versions.byNumber().values().stream().map(this::entry).toList();
    }

    public Optional<Entry> find(int number) {
        return versions.find(number).map(this::entry);
    }

    private Entry entry(TopologyVersion version) {
        return new Entry(
                version,
                streams.allMembers().stream()
                        .filter(member -> member.profile().topologyEpoch() == version.number())
                        .map(VersionedGroup.Member::id)
                        .toList());
    }

    /** Whether the next join with this version makes it current. */
    public boolean isApproved(Entry entry) {
        return versions.isApproved(entry.version());
    }

    /** Empty if a version is unknown. From the current version, the losses include all that a join is checked for. */
    public Optional<TopologyDifference> difference(int from, int to) {
        return versions.find(from).flatMap(earlier -> versions.find(to).map(later -> difference(earlier, later)));
    }

    private TopologyDifference difference(TopologyVersion earlier, TopologyVersion later) {
        if (earlier.state() == State.CURRENT && later.state() != State.CURRENT) {
            KnownTopics stored = new KnownTopics(TopicCatalogue.EMPTY, group.topicBasis());
            return TopicReports.verdict(streams, policy, stored, later.topology())
                    .difference();
        }
        // A change that rolled without approval was shown to lose nothing, on facts that are not kept.
        boolean rolledByItself = streams.isVersioned()
                && later.state() == State.CURRENT
                && later.replaced() == earlier.number()
                && later.approvedFrom() != earlier.number();
        return rolledByItself
                ? TopologyComparison.changes(earlier.topology(), later.topology())
                : TopologyComparison.compare(earlier.topology(), later.topology());
    }

    /**
     * The verdict for a join with this topology, if its internal topics can be created. An old version that nobody runs counts as a change,
     * as it soon will. The group must have a topology.
     *
     * @param unread the records in {@link TopologyVerdict#toCount}; -1 if they are not known
     */
    public TopologyVerdict judge(Topology next, TopicFacts facts, long unread) {
        Topology numbered = next.withEpoch(versions.numberOf(next));
        return VersionRules.isChange(streams, numbered.epoch(), since -> true)
                ? TopologyVerdict.of(streams, policy, numbered, facts.answering(TopicQuestions.NONE, ""), unread)
                : TopologyVerdict.withoutQuestions(
                        TopologyVerdict.Outcome.ACCEPTED,
                        "",
                        TopologyComparison.changes(
                                CanonicalTopology.of(streams.topology().orElseThrow()), CanonicalTopology.of(next)));
    }
}
