package io.muster.core.versions;

import io.muster.core.message.StreamsGroupRecord.TopologySet;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionForgotten;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.state.GroupDraft;
import io.muster.core.topology.CanonicalTopology;
import io.muster.core.topology.Topologies;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.List;
import java.util.Optional;

/** Writes the states of a group's topology versions. Exactly one version is current, and the group has its topology. */
public final class VersionRecords {
    private VersionRecords() {}

    public static int currentNumber(VersionedGroup group) {
        return group.topology().orElseThrow().epoch();
    }

    /** The group's versions. Until a second topology appears, none is stored and the group's topology is the only one. */
    public static TopologyVersions all(VersionedGroup group) {
        TopologyVersions stored = group.topologies().versions();
        return stored.isEmpty() ? stored.with(unrecorded(group.topology().orElseThrow(), State.CURRENT)) : stored;
    }

    /** A version for a topology that has no record. */
    static TopologyVersion unrecorded(Topology topology, State state) {
        return new TopologyVersion(
                CanonicalTopology.of(topology),
                state,
                0,
                0,
                TopologyVersion.NONE,
                TopologyVersion.NONE,
                Optional.empty(),
                false);
    }

    /** Remembers a topology that was refused for now. */
    static void propose(GroupDraft draft, Topology topology) {
        storeFirst(draft);
        setState(draft, unrecorded(topology, State.PROPOSED), State.PROPOSED);
        forgetExcess(draft);
    }

    /** Makes a topology the current version. The one that it replaces is old, as is any that the group had withdrawn. */
    static void advanceTo(GroupDraft draft, Topology topology) {
        storeFirst(draft);
        stored(draft)
                .latest(State.WITHDRAWN)
                .filter(version -> version.number() != topology.epoch())
                .forEach(version -> setState(draft, version, State.OLD));
        if (!VersionedGroup.of(draft).topologies().contains(topology)) {
            draft.emit(new TopologySet(topology));
        }
        TopologyVersion next =
                stored(draft).find(topology.epoch()).orElseGet(() -> unrecorded(topology, State.PROPOSED));
        replaceCurrent(draft, next.withReplaced(currentNumber(VersionedGroup.of(draft))), State.OLD);
        forgetExcess(draft);
    }

    /**
     * Makes an earlier version current again. If no member runs it, its topic configs come with the next join.
     *
     * @param replacedState the state for the version that is current now
     */
    static void returnTo(GroupDraft draft, TopologyVersion version, State replacedState) {
        if (VersionedGroup.of(draft).topologies().find(version.number()).isEmpty()) {
            draft.emit(new TopologySet(version.topology()));
        }
        replaceCurrent(draft, version, replacedState);
    }

    private static void replaceCurrent(GroupDraft draft, TopologyVersion next, State replacedState) {
        setState(draft, stored(draft).latest(State.CURRENT).findFirst().orElseThrow(), replacedState);
        setState(draft, next, State.CURRENT);
    }

    /** An approval ends when its version stops being current. A withdrawn version keeps its time as it becomes old: no roll of it ends. */
    static void setState(GroupDraft draft, TopologyVersion version, State state) {
        boolean keepsTime = version.state() == State.WITHDRAWN && state == State.OLD;
        TopologyVersion next = version.withState(
                state,
                stored(draft).nextSequence(),
                keepsTime ? version.changedAtMillis() : draft.clock().wallMillis());
        draft.emit(new TopologyVersionSet(
                state == State.PROPOSED || state == State.CURRENT
                        ? next
                        : next.withApprovedFrom(TopologyVersion.NONE)));
    }

    /** Stores the time for each old version that has just gone out of use: its last member has left, or a restore has dropped it. */
    public static void noteEndsOfRolls(GroupDraft draft) {
        if (draft.recordCount() == 0 || stored(draft).isEmpty()) {
            return;
        }
        Topologies before = VersionedGroup.of(draft.before()).topologies();
        Topologies after = VersionedGroup.of(draft).topologies();
        stored(draft)
                .latest(State.OLD)
                .filter(version -> before.find(version.number()).isPresent()
                        && after.find(version.number()).isEmpty())
                .filter(version -> version.changedAtMillis() != draft.clock().wallMillis())
                .forEach(version -> draft.emit(new TopologyVersionSet(version.withState(
                        State.OLD, version.sequence(), draft.clock().wallMillis()))));
    }

    public static void forgetAll(GroupDraft draft) {
        List.copyOf(stored(draft).byNumber().keySet())
                .forEach(number -> draft.emit(new TopologyVersionForgotten(number)));
    }

    private static void storeFirst(GroupDraft draft) {
        if (stored(draft).isEmpty()) {
            all(VersionedGroup.of(draft))
                    .byNumber()
                    .values()
                    .forEach(first -> draft.emit(new TopologyVersionSet(first)));
        }
    }

    private static void forgetExcess(GroupDraft draft) {
        VersionedGroup group = VersionedGroup.of(draft);
        stored(draft)
                .excess(number -> group.topologies().find(number).isPresent())
                .forEach(number -> draft.emit(new TopologyVersionForgotten(number)));
    }

    static TopologyVersions stored(GroupDraft draft) {
        return VersionedGroup.of(draft).topologies().versions();
    }
}
