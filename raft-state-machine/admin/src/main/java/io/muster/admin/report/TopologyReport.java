package io.muster.admin.report;

import io.muster.admin.facts.Phrases;
import io.muster.core.GroupSnapshot;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import io.muster.core.versions.TopologyOverview;
import io.muster.core.versions.TopologyOverview.Entry;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import java.util.List;
import java.util.Optional;

/** Builds the response to DescribeTopology. The cost is O(members + topics) per version, so do not use this class on a shard's thread. */
public record TopologyReport(GroupSnapshot snapshot, TopologyOverview overview) {
    /** Returns the versions, with the difference between the two given ones, which the group must have. */
    public GroupTopology comparing(int from, int to) {
        return versions().addDifferences(difference(from, to)).build();
    }

    /** Returns the versions, with the differences between them that matter now, and the drift of the internal topics from the current version. */
    public GroupTopology withDrift(TopicDrift drift) {
        GroupTopology.Builder topology = versions();
        overview.current().ifPresent(current -> addDifferences(topology, current));
        drift.differences()
                .forEach(each -> topology.addDriftBuilder()
                        .setTopic(each.topic())
                        .setConfig(each.config())
                        .setWanted(each.wanted())
                        .setActual(each.actual()));
        drift.gap().ifPresent(topology::addGaps);
        return topology.build();
    }

    private GroupTopology.Builder versions() {
        GroupTopology.Builder topology = GroupTopology.newBuilder()
                .setGroupId(snapshot.group().id())
                .setPolicy(overview.policy().configValue());
        overview.current().ifPresent(topology::setCurrentVersion);
        overview.versions().forEach(entry -> topology.addVersions(version(entry)));
        return topology;
    }

    private void addDifferences(GroupTopology.Builder topology, int current) {
        Optional<TopologyVersion> previous = overview.previous();
        for (Entry entry : overview.versions()) {
            TopologyVersion version = entry.version();
            if (version.state() == State.OLD) {
                if (!entry.memberIds().isEmpty() || previous.equals(Optional.of(version))) {
                    topology.addDifferences(difference(version.number(), current));
                }
                if (entry.memberIds().isEmpty() && (version.report().isPresent() || overview.isApproved(entry))) {
                    topology.addDifferences(difference(current, version.number()));
                }
            } else if (version.state() != State.CURRENT && !isGivenUp(overview, entry)) {
                topology.addDifferences(difference(current, version.number()));
            }
        }
    }

    /** Whether this version is abandoned: a later one is current, no member runs this one, and it is not approved. */
    public static boolean isGivenUp(TopologyOverview overview, Entry entry) {
        return entry.version().number() < overview.current().orElseThrow()
                && entry.memberIds().isEmpty()
                && !overview.isApproved(entry);
    }

    private AdminWire.TopologyVersion.Builder version(Entry entry) {
        TopologyVersion version = entry.version();
        AdminWire.TopologyVersion.Builder message = AdminWire.TopologyVersion.newBuilder()
                .setVersion(version.number())
                .setState(encode(version.state()))
                .setApproved(overview.isApproved(entry));
        if (version.changedAtMillis() != 0) {
            message.setSinceMillis(version.changedAtMillis());
        }
        entry.memberIds()
                .forEach(id -> message.addMembers(
                        member(snapshot.group().typed().find(id).orElseThrow())));
        version.topology().subtopologies().forEach(each -> message.addSubtopologies(subtopology(each)));
        return message;
    }

    private AdminWire.TopologyVersion.Member.Builder member(GroupMember member) {
        MemberOrigin origin = member.origin();
        AdminWire.TopologyVersion.Member.Builder message = AdminWire.TopologyVersion.Member.newBuilder()
                .setMemberId(origin.memberId())
                .setProcessId(origin.processId())
                .setClientId(origin.client().clientId())
                .setClientHost(origin.client().clientHost())
                .setActiveTasks(
                        member.assignments(snapshot.group()).assigned().active().size());
        return origin.instanceId().isEmpty() ? message : message.setInstanceId(origin.instanceId());
    }

    private static AdminWire.TopologyVersion.Subtopology.Builder subtopology(Topology.Subtopology subtopology) {
        return AdminWire.TopologyVersion.Subtopology.newBuilder()
                .setSubtopologyId(subtopology.id())
                .addAllSourceTopics(subtopology.sourceTopics())
                .addAllSourceTopicPatterns(subtopology.sourceTopicRegexes())
                .addAllRepartitionSourceTopics(names(subtopology.repartitionSourceTopics()))
                .addAllRepartitionSinkTopics(subtopology.repartitionSinkTopics())
                .addAllChangelogTopics(names(subtopology.stateChangelogTopics()));
    }

    private static List<String> names(List<Topology.InternalTopic> topics) {
        return topics.stream().map(Topology.InternalTopic::name).toList();
    }

    private AdminWire.TopologyDifference.Builder difference(int from, int to) {
        TopologyDifference difference = overview.difference(from, to).orElseThrow();
        AdminWire.TopologyDifference.Builder message = AdminWire.TopologyDifference.newBuilder()
                .setFromVersion(from)
                .setToVersion(to)
                .setVerdict(encode(difference.verdict()));
        difference.sentences().forEach(clause -> message.addChanges(Phrases.sentence(clause)));
        if (!difference.removedRepartitionTopics().isEmpty()) {
            message.addChanges("Version " + to + " does not read "
                    + HistoryMessages.abbreviated(difference.removedRepartitionTopics()) + ".");
        }
        difference.losses().forEach(clause -> message.addLosses(Phrases.sentence(clause)));
        difference.obstacles().forEach(clause -> message.addObstacles(Phrases.sentence(clause)));
        difference.costs().forEach(clause -> message.addCosts(Phrases.sentence(clause)));
        return message;
    }

    private static AdminWire.TopologyVersion.State encode(State state) {
        return switch (state) {
            case PROPOSED -> AdminWire.TopologyVersion.State.STATE_PROPOSED;
            case CURRENT -> AdminWire.TopologyVersion.State.STATE_CURRENT;
            case OLD -> AdminWire.TopologyVersion.State.STATE_OLD;
            case WITHDRAWN -> AdminWire.TopologyVersion.State.STATE_WITHDRAWN;
            case ROLLED_BACK -> AdminWire.TopologyVersion.State.STATE_ROLLED_BACK;
        };
    }

    private static AdminWire.TopologyDifference.Verdict encode(TopologyDifference.Verdict verdict) {
        return switch (verdict) {
            case SAME -> AdminWire.TopologyDifference.Verdict.VERDICT_SAME;
            case COMPATIBLE -> AdminWire.TopologyDifference.Verdict.VERDICT_COMPATIBLE;
            case NEEDS_APPROVAL -> AdminWire.TopologyDifference.Verdict.VERDICT_NEEDS_APPROVAL;
            case CANNOT_RUN -> AdminWire.TopologyDifference.Verdict.VERDICT_CANNOT_RUN;
        };
    }
}
