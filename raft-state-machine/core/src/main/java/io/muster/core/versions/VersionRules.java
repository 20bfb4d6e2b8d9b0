package io.muster.core.versions;

import io.muster.core.message.Arrival;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsGroupRecord.TopologySet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.topology.TopologyComparison;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * The rules for clients that always send topology epoch 0, as Kafka Streams does. A join gets its version as its topology epoch, so
 * the rest of the group's logic sees ordinary epochs (ADR 22).
 */
public final class VersionRules implements TopologyRules {
    public static final TopologyRules RULES = new VersionRules();

    private VersionRules() {}

    /** Whether this is a join with epoch 0, to a group with a topology whose epoch no client has raised. */
    public static boolean appliesTo(GroupDraft draft, StreamsHeartbeat heartbeat) {
        Topology sent = heartbeat.topology();
        VersionedGroup group = VersionedGroup.of(draft);
        return sent != null && sent.epoch() == 0 && group.takesVersions();
    }

    /**
     * The join with the number of its version as its topology epoch. An unknown topology gets the next free number. Empty if the join has
     * been told to retry.
     */
    public static Optional<StreamsHeartbeat> numbered(
            GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat join) {
        VersionedGroup group = VersionedGroup.of(draft);
        Topology sent = Objects.requireNonNull(join.topology());
        Optional<Topology> inUse = group.topologies().byEpoch().keySet().stream()
                .map(sent::withEpoch)
                .filter(group.topologies()::contains)
                .findFirst();
        if (inUse.isPresent()) {
            return inUse.map(join::withTopology);
        }
        return ComparisonThrottle.allows(draft, index, arrival, sent)
                ? Optional.of(join.withTopology(sent.withEpoch(DescribedVersions.assignNumber(draft, sent))))
                : Optional.empty();
    }

    @Override
    public Optional<Refused> refusal(GroupDraft draft, StreamsHeartbeat join) {
        Topology sent = Objects.requireNonNull(join.topology());
        VersionedGroup group = VersionedGroup.of(draft);
        return group.topologies().find(sent.epoch()).isPresent()
                ? Optional.empty()
                : TopologyRules.limitRefusal(draft, join, sent);
    }

    @Override
    public boolean accepts(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat join) {
        Topology sent = Objects.requireNonNull(join.topology());
        return !isChange(draft, sent.epoch()) || TopologyProposals.accepts(draft, index, arrival, sent);
    }

    private static boolean isChange(GroupDraft draft, int number) {
        return isChange(
                VersionedGroup.of(draft),
                number,
                since -> draft.clock().hasPassedSince(since, draft.config(GroupConfigs.STREAMS_SESSION_TIMEOUT)));
    }

    /**
     * Instances and threads restart at any time, so a version is no change while it is current or runs, or if its roll is just over.
     *
     * @param isLongAgo whether a session timeout has passed since a wall time
     */
    static boolean isChange(VersionedGroup group, int number, LongPredicate isLongAgo) {
        return number != VersionRecords.currentNumber(group)
                && !group.topologyEpochs().contains(number)
                && group.topologies()
                        .versions()
                        .find(number)
                        .filter(version -> version.state() == State.OLD)
                        .filter(old ->
                                group.topologies().find(number).isPresent() || !isLongAgo.test(old.changedAtMillis()))
                        .isEmpty();
    }

    @Override
    public boolean take(GroupDraft draft, StreamsHeartbeat join) {
        Topology sent = Objects.requireNonNull(join.topology());
        VersionedGroup group = VersionedGroup.of(draft);
        if (isChange(draft, sent.epoch())) {
            VersionRecords.advanceTo(draft, sent);
            return true;
        }
        if (!group.topologies().contains(sent)) {
            draft.emit(new TopologySet(sent));
            group.topologies()
                    .find(sent.epoch())
                    .filter(stored -> !lacksConfigs(group, stored))
                    .ifPresent(stored -> noteConfigs(draft, stored, sent));
        }

        return false;
    }

    /** A version that became current again while nobody ran it has no topic configs to differ from. */
    private static boolean lacksConfigs(VersionedGroup group, Topology stored) {
        return !group.topologyEpochs().contains(stored.epoch())
                && group.topologies()
                        .versions()
                        .find(stored.epoch())
                        .filter(version -> version.topology().equals(stored))
                        .isPresent();
    }

    private static void noteConfigs(GroupDraft draft, Topology stored, Topology sent) {
        TopologyDifference difference = TopologyComparison.changes(stored, sent);
        if (!difference.changes().isEmpty()) {
            draft.history(Reason.TOPOLOGY_CHANGED, "", VersionMessages.reconfigured(sent.epoch(), difference));
        }
    }

    @Override
    public void note(GroupDraft draft, String memberId) {
        VersionedGroup group = VersionedGroup.of(draft);
        TopologyVersions versions = group.topologies().versions();
        Topology current =
                versions.latest(State.CURRENT).findFirst().orElseThrow().topology();
        Topology previous = versions.previous().orElseThrow().topology();
        draft.history(Reason.TOPOLOGY_CHANGED, memberId, VersionMessages.replaced(previous, current));
    }
}
