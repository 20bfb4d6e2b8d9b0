package io.muster.core.versions;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionForgotten;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.state.GroupDraft;
import io.muster.core.topology.CanonicalTopology;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Versions that an operator approves from a description, before any instance has joined. A description leaves some things open, so the
 * first join that fits it supplies the real topology.
 */
public final class DescribedVersions {
    private DescribedVersions() {}

    /** Numbers the topology if it is new, and approves it. */
    public static void approve(GroupDraft draft, int index, Topology expected, EpochRaise epoch) {
        VersionedGroup group = VersionedGroup.of(draft);
        Optional<Response.Refused> refusal = TopologyRollbacks.commandRefusal(
                draft, group.topology().map(Topology::epoch).orElse(TopologyVersion.NONE));
        if (refusal.isPresent()) {
            draft.reply(index, refusal.get());
            return;
        }
        int number = VersionRecords.all(group).numberOf(expected);
        if (VersionRecords.all(group).find(number).isEmpty()) {
            VersionRecords.propose(draft, expected.withEpoch(number));
            draft.emit(new TopologyVersionSet(
                    VersionRecords.stored(draft).find(number).orElseThrow().asDescribed()));
        }
        TopologyProposals.approve(draft, index, number, epoch);
    }

    /** The number of a join's topology. One that has never run takes the place of an approved description that it fits. */
    static int assignNumber(GroupDraft draft, Topology sent) {
        VersionedGroup group = VersionedGroup.of(draft);
        TopologyVersions versions = VersionRecords.all(group);
        int number = versions.numberOf(sent);
        Optional<TopologyVersion> known = versions.find(number);
        Optional<TopologyVersion> described = known.filter(TopologyVersion::isDescribed)
                .or(() -> versions.latest(State.PROPOSED)
                        .filter(version -> version.isDescribed() && versions.isApproved(version))
                        .filter(version ->
                                known.isEmpty() || (known.get().state() == State.PROPOSED && number < version.number()))
                        .filter(version -> fits(
                                CanonicalTopology.of(sent),
                                version.topology(),
                                group.topology().orElseThrow()))
                        .findFirst());
        if (described.isEmpty()) {
            return number;
        }
        if (known.isPresent() && !known.equals(described)) {
            draft.emit(new TopologyVersionForgotten(number));
        }
        draft.emit(new TopologyVersionSet(described.get().withSentTopology(CanonicalTopology.of(sent))));
        return described.get().number();
    }

    private static boolean fits(Topology sent, Topology expected, Topology current) {
        Set<String> existing = current.internalTopics().keySet();
        return sent.subtopologies().size() == expected.subtopologies().size()
                && sent.subtopologies().stream()
                        .allMatch(each -> expected.find(each.id())
                                .filter(other -> fits(each, other, existing))
                                .isPresent());
    }

    /** A new store may turn out to have no changelog, or to use its source topic as one. An existing changelog must not go unannounced. */
    private static boolean fits(Subtopology sent, Subtopology expected, Set<String> existing) {
        Set<String> changelogs = new TreeSet<>(sent.changelogs());
        return sent.allSources().equals(expected.allSources())
                && sent.sourceTopicRegexes().isEmpty()
                && sent.repartitionSinkTopics().equals(expected.repartitionSinkTopics())
                && new TreeSet<>(expected.sourcesAndChangelogs()).containsAll(changelogs)
                && expected.changelogs().stream().filter(existing::contains).allMatch(changelogs::contains);
    }
}
