package io.muster.core.versions;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Makes an earlier version current again: at an operator's request, or when members run it and none has run the current version for a
 * session timeout. An old instance that merely restarts changes nothing.
 */
public final class TopologyRollbacks {
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.TOPOLOGY_ROLLBACK, "");

    private TopologyRollbacks() {}

    /** Starts or stops the timer if the decision has changed whether the current version is abandoned. */
    public static void watch(GroupDraft draft) {
        OptionalInt was = abandoned(VersionedGroup.of(draft.before()));
        OptionalInt is = abandoned(VersionedGroup.of(draft));
        if (is.isPresent() && !is.equals(was)) {
            arm(draft, is.getAsInt());
        } else if (is.isEmpty() && was.isPresent()) {
            draft.cancel(TIMER);
        }
    }

    /** A new leader does not know how long the current version has been abandoned, so it starts anew. */
    public static void onLoaded(GroupDraft draft) {
        abandoned(VersionedGroup.of(draft)).ifPresent(number -> arm(draft, number));
    }

    private static void arm(GroupDraft draft, int number) {
        draft.arm(TIMER, draft.config(GroupConfigs.STREAMS_SESSION_TIMEOUT), number);
    }

    /** The number of the current version, if no member runs it and some member runs an old one. */
    private static OptionalInt abandoned(VersionedGroup group) {
        OptionalInt current = group.topologies().versions().current();
        boolean isAbandoned = current.isPresent()
                && !group.topologyEpochs().contains(current.getAsInt())
                && latestRunning(group).isPresent();
        return isAbandoned ? current : OptionalInt.empty();
    }

    private static Optional<TopologyVersion> latestRunning(VersionedGroup group) {
        return group.topologies()
                .versions()
                .latest(State.OLD)
                .filter(version -> group.topologyEpochs().contains(version.number()))
                .findFirst();
    }

    public static void onTimeout(GroupDraft draft, int number, EpochRaise epoch) {
        VersionedGroup group = VersionedGroup.of(draft);
        if (abandoned(group).equals(OptionalInt.of(number))) {
            String detail = withdrawCurrent(draft, latestRunning(group).orElseThrow());
            epoch.raise(draft, Reason.TOPOLOGY_CHANGED, "", detail);
        }
    }

    /** Returns the text for the history. */
    private static String withdrawCurrent(GroupDraft draft, TopologyVersion target) {
        Topology current = VersionedGroup.of(draft).topology().orElseThrow();
        VersionRecords.returnTo(draft, target, State.WITHDRAWN);
        return VersionMessages.returned(current, target.topology(), "has had no member for a session timeout");
    }

    /**
     * Handles an operator's command. If the group has already withdrawn a version and no other target is named, the group stays where
     * it is, and the withdrawn version can no longer come back by itself.
     */
    public static void rollBack(GroupDraft draft, int index, OptionalInt named, EpochRaise epoch) {
        VersionedGroup group = VersionedGroup.of(draft);
        int current = group.topology().map(Topology::epoch).orElse(0);
        Optional<Refused> refusal = commandRefusal(draft, named.orElse(current));
        if (refusal.isPresent()) {
            draft.reply(index, refusal.get());
            return;
        }
        TopologyVersions versions = VersionRecords.all(group);
        boolean stays = named.isPresent()
                ? named.getAsInt() == current
                : versions.latest(State.WITHDRAWN).findAny().isPresent();
        Optional<TopologyVersion> target = named.isPresent() ? versions.find(named.getAsInt()) : versions.previous();
        if (stays) {
            barWithdrawn(draft);
            draft.reply(index, new Response.Done());
        } else if (target.isEmpty()) {
            draft.refuse(index, GroupError.INVALID_REQUEST, "The group remembers no version before " + current + ".");
        } else if (target.get().state() == State.PROPOSED) {
            draft.refuse(
                    index,
                    GroupError.INVALID_REQUEST,
                    "Version " + target.get().number() + " is a proposal that has never run. Approve it instead.");
        } else {
            rollBackTo(draft, target.get(), epoch);
            draft.reply(index, new Response.Done());
        }
    }

    private static void rollBackTo(GroupDraft draft, TopologyVersion target, EpochRaise epoch) {
        Topology current = VersionedGroup.of(draft).topology().orElseThrow();
        // The members of a version in between must not make it current by outlasting the target's.
        VersionRecords.stored(draft)
                .latest(State.OLD)
                .filter(version -> target.state() == State.OLD && version.sequence() > target.sequence())
                .forEach(version -> VersionRecords.setState(draft, version, State.ROLLED_BACK));
        VersionRecords.returnTo(draft, target, State.ROLLED_BACK);
        barWithdrawn(draft);
        String detail = VersionMessages.returned(current, target.topology(), "was rolled back by an operator")
                + VersionMessages.returningStores(current, target.topology());
        if (VersionedGroup.of(draft).hasNoMembers()) {
            draft.history(Reason.TOPOLOGY_CHANGED, "", detail);
        } else {
            epoch.raise(draft, Reason.TOPOLOGY_CHANGED, "", detail);
        }
    }

    private static void barWithdrawn(GroupDraft draft) {
        VersionRecords.stored(draft).latest(State.WITHDRAWN).forEach(version -> {
            VersionRecords.setState(draft, version, State.ROLLED_BACK);
            draft.history(
                    Reason.TOPOLOGY_CHANGED, "", "version " + version.number() + " was rolled back by an operator");
        });
    }

    /** Why an operator cannot approve this version or roll back to it, whatever its state. */
    static Optional<Refused> commandRefusal(GroupDraft draft, int number) {
        VersionedGroup group = VersionedGroup.of(draft);
        if (!group.takesVersions()) {
            return Refused.because(
                    GroupError.INVALID_REQUEST,
                    group.topology().isEmpty()
                            ? "The group has no topology."
                            : "The group has no versions, because its members send topology epochs of their own.");
        }
        TopologyVersions versions = VersionRecords.all(group);
        return versions.find(number).isPresent()
                ? Optional.empty()
                : Refused.because(
                        GroupError.INVALID_REQUEST,
                        "The group has no version " + number + ". It remembers "
                                + HistoryMessages.abbreviated(
                                        versions.byNumber().keySet()) + ".");
    }
}
