package io.muster.core.migration;

import io.muster.core.group.Conflicts;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.message.ConsumerGroupRecord.MigrationSet;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.history.HistoryEntry;
import java.util.List;

/**
 * Sends the classic members of a group back to the brokers (ADR 15). They go on committing under the claim until each
 * has given up its partitions and asked to rejoin. The claim leaves after the last.
 */
public final class Downgrade {
    /** How long a group that was just upgraded waits for the member that asked for it. */
    private static final long FIRST_MEMBER_MILLIS = 30_000;

    private Downgrade() {}

    /** Begins the downgrade if only classic members are left, and the group's state and configs allow it. */
    public static void beginIfDue(GroupDraft draft) {
        TypedGroup group = draft.group().typed();
        if (!group.hasOnlyClassicMembers()
                || group.migration().isUnderWay()
                || AdoptionPhase.of(draft).isHeld()
                || !Conflicts.allow(Operation.DOWNGRADE, draft.group())) {
            return;
        }
        boolean isAllowed = GroupConfigs.migrationPolicy(
                        draft.group(), draft.context().config())
                .allowsDowngrade();
        if (AdoptionPhase.of(draft.before(), draft.context()).isEnabled()) {
            begin(
                    draft,
                    group.unknownAssignor().map(ClassicProfile::aboutUnknown).orElse("its adoption has ended"));
        } else if (isAllowed && draft.before().typed().hasModernMembers()) {
            begin(draft, "the last member of the consumer protocol is gone");
        } else if (isAllowed && draft.clock().hasPassedSince(group.migration().sinceMillis(), FIRST_MEMBER_MILLIS)) {
            begin(draft, "no member uses the consumer protocol");
        }
    }

    /** Begins the downgrade for an operator, whatever the policy; returns whether one is under way now. */
    public static boolean onRequest(GroupDraft draft) {
        TypedGroup group = draft.group().typed();
        if (group.hasOnlyClassicMembers() && !group.migration().isUnderWay()) {
            begin(draft, "released by an operator");
        }
        return isUnderWay(draft);
    }

    public static boolean isUnderWay(GroupDraft draft) {
        return draft.group().typed().migration().isAt(Migration.Stage.HANDING_BACK);
    }

    static ClassicMembers classicMembers(GroupDraft draft) {
        TypedGroup group = draft.group().typed();
        for (GroupMember member : group.members().all()) {
            ClassicProfile classic = member.profile().classic();
            if (classic != null) {
                return new ClassicMembers(group.classicMembers(), classic.protocols());
            }
        }
        return ClassicMembers.NONE;
    }

    static void begin(GroupDraft draft, String why) {
        ClassicMembers members = classicMembers(draft);
        draft.emit(new MigrationSet(
                new Migration(Migration.Stage.HANDING_BACK, draft.clock().wallMillis(), 0, List.of(), members)));
        draft.history(
                HistoryEntry.Reason.DOWNGRADING,
                "",
                why + "; the group goes back to the brokers with " + HistoryMessages.ofClassicMembers(members.count()));
    }
}
