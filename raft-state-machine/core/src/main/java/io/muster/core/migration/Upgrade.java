package io.muster.core.migration;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MigrationSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.ObservedGroup;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.Durations;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.classic.Migration.Stage;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Optional;

/**
 * Takes a live classic group over from the brokers (ADR 15). The group is read twice. The first reading changes
 * nothing, and decides whether it can be converted. The second follows the interception of its requests, and gives the
 * members. They are then removed upstream, which fences their commits there, and the claim is taken.
 */
public final class Upgrade {
    /**
     * How far the claim's generation may be above the classic group's if nobody else has joined in between: the removal of the members,
     * and the claim's own join.
     */
    private static final int OWN_GENERATIONS = 2;

    private Upgrade() {}

    /** Whether a consumer that found the group occupied upstream may try to convert it. */
    public static boolean isPossible(GroupDraft draft) {
        return !draft.group().exists()
                && draft.memory().claim().failures().occupants().equals(Optional.of(Occupants.CLASSIC_CONSUMERS))
                && GroupConfigs.migrationPolicy(draft.group(), draft.context().config())
                        .allowsUpgrade();
    }

    /** The first operation of an upgrade that this join causes. */
    public static BrokerOperation begin(ConsumerHeartbeat join) {
        ClientInfo client = join.client();
        String cause = "client " + client.clientId() + " at " + client.clientHost();
        return new BrokerOperation.AskGateways(cause, false);
    }

    public static boolean isUnderWay(GroupDraft draft) {
        return migration(draft).isUpgrading();
    }

    /** The operation that the stored stage needs; empty while its topics are being looked up. */
    public static Optional<BrokerOperation> nextOperation(GroupDraft draft) {
        Migration migration = migration(draft);
        if (migration.isAt(Stage.TAKING_OVER)) {
            int sessionTimeoutMillis = draft.context().config().retention().claimSessionTimeoutMillis();
            List<String> protocols = Downgrade.classicMembers(draft).protocols();
            return Optional.of(new BrokerOperation.TakeOver(sessionTimeoutMillis, classicMembers(draft), protocols));
        }
        return KnownTopics.of(draft).unknownAmong(migration.topics()).isEmpty()
                ? Optional.of(new BrokerOperation.AskGateways("", true))
                : Optional.empty();
    }

    /** The operation that follows the gateways' answer; empty if the upgrade was given up meanwhile. */
    public static Optional<BrokerOperation> onObserved(
            GroupDraft draft, BrokerOperation.AskGateways asked, ObservedGroup seen) {
        int maxSize = draft.context().config().consumer().maxSize();
        return isDue(draft, asked)
                ? Optional.of(new BrokerOperation.ReadMembers(asked, seen, maxSize, adopts(draft)))
                : Optional.empty();
    }

    /** What became of a reading of the classic group. */
    public enum Reading {
        /** The upgrade was given up meanwhile. */
        OBSOLETE,
        /** It was the first reading, and the interception begins. */
        INTERCEPTING,
        /** It was the second reading, and the members are stored. */
        STORED,
        /** The members have subscribed to other topics since the first reading. */
        TOPICS_CHANGED
    }

    public static Reading onRead(GroupDraft draft, BrokerOperation.AskGateways asked, ClassicGroup group) {
        if (!isDue(draft, asked)) {
            return Reading.OBSOLETE;
        }
        if (!asked.intercepts()) {
            if (group.members().isEmpty() && Adoption.isFirstReading(asked) && !asked.equals(Adoption.ON_REQUEST)) {
                return Reading.OBSOLETE;
            }
            intercept(draft, Adoption.isFirstReading(asked) ? "Muster adopts" : asked.cause() + " joins", group);
            return Reading.INTERCEPTING;
        }
        if (group.members().isEmpty()) {
            finish(draft);
            return Reading.STORED;
        }
        if (!KnownTopics.of(draft).unknownAmong(group.topics()).isEmpty()) {
            return Reading.TOPICS_CHANGED;
        }
        Optional<String> hidden = group.members().stream()
                .flatMap(member -> member.assigned().byKey().keySet().stream())
                .filter(topic -> draft.context().topics().find(topic).isEmpty())
                .findFirst();
        if (hidden.isPresent() && adopts(draft)) {
            giveUp(
                    draft,
                    "the members read " + hidden.get()
                            + ", which is gone or which Muster's principal may not DESCRIBE");
            return Reading.OBSOLETE;
        }
        // The only member that the gateways have seen in the newest generation may have left since the first reading.
        int generation = Math.max(group.generation(), migration(draft).generation());
        ConvertedMembers.store(
                draft, new ClassicGroup(generation, group.rebalancing(), group.members()), adopts(draft));
        int lastGeneration = generation + (group.rebalancing() ? 1 : 0);
        draft.emit(new MigrationSet(
                new Migration(Stage.TAKING_OVER, migration(draft).sinceMillis(), lastGeneration, List.of())));
        return Reading.STORED;
    }

    /** Leaves the group to the brokers if nothing has changed there yet. */
    public static void giveUpUnlessStored(GroupDraft draft, String detail) {
        if (migration(draft).isAt(Stage.INTERCEPTING)) {
            giveUp(draft, detail);
        }
    }

    /** Members that were already removed upstream rejoin there after their next heartbeat. */
    public static void giveUp(GroupDraft draft, String detail) {
        draft.delete("the upgrade is given up, and the group stays with the brokers: " + detail);
    }

    /** Whether the group can still go back to the brokers as it was, because no member of the new protocol is in it. */
    public static boolean canBeGivenUp(GroupDraft draft) {
        TypedGroup group = draft.group().typed();
        return isUnderWay(draft) && group.classicMembers() == group.members().size();
    }

    /** Whether others may have joined upstream between the removal of the members and the claim. */
    public static boolean wasInterrupted(GroupDraft draft, BrokerOutcome.Joined joined) {
        return joined.identity().generation() > migration(draft).generation() + OWN_GENERATIONS;
    }

    public static void onClaimed(GroupDraft draft) {
        if (migration(draft).isAt(Stage.TAKING_OVER)) {
            finish(draft);
        }
    }

    private static void finish(GroupDraft draft) {
        long nowMillis = draft.clock().wallMillis();
        String took = Durations.text(nowMillis - migration(draft).sinceMillis());
        TypedGroup group = draft.group().typed();
        if (adopts(draft) && !group.isEmpty()) {
            // No join follows, and the group's leader may have left partitions without an owner.
            draft.emit(new GroupSet(group.groupEpoch() + 1, group.assignmentEpoch(), group.assignedAtMillis()));
        }
        draft.emit(new MigrationSet(new Migration(Stage.NONE, nowMillis, 0, List.of())));
        draft.history(HistoryEntry.Reason.UPGRADED, "", "taken over from the brokers in " + took);
    }

    private static void intercept(GroupDraft draft, String cause, ClassicGroup group) {
        int generation = group.generation();
        draft.emit(new GroupSet(generation, generation, 0));
        draft.emit(new MigrationSet(new Migration(
                Stage.INTERCEPTING, draft.clock().wallMillis(), generation, List.copyOf(group.topics()))));
        draft.history(
                HistoryEntry.Reason.UPGRADING,
                "",
                cause + " a classic group with "
                        + HistoryMessages.ofClassicMembers(group.members().size()));
    }

    /** The upgrade may have been given up while the operation was under way. */
    private static boolean isDue(GroupDraft draft, BrokerOperation.AskGateways asked) {
        return asked.intercepts()
                ? migration(draft).isAt(Stage.INTERCEPTING)
                : !draft.group().exists() && (adopts(draft) || !Adoption.isFirstReading(asked));
    }

    /** A static member is named by its instance id alone, because an unanswered join may have given it another member id. */
    private static List<MemberKey> classicMembers(GroupDraft draft) {
        return draft.group().typed().members().all().stream()
                .filter(GroupMember::isClassic)
                .map(member -> Optional.ofNullable(member.profile().instanceId())
                        .map(instanceId -> new MemberKey("", instanceId))
                        .orElseGet(() -> new MemberKey(member.id(), "")))
                .toList();
    }

    private static boolean adopts(GroupDraft draft) {
        return AdoptionPhase.of(draft).isEnabled();
    }

    private static Migration migration(GroupDraft draft) {
        return draft.group().typed().migration();
    }
}
