package io.muster.core.group;

import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import java.util.Optional;

/**
 * Writes into the history who held a rebalance up, when the revocation ends, and reads it back. Nothing stores when a member was asked,
 * so the time is a lower bound that follows from the target and the history. It does not reach back beyond this leadership.
 */
public final class HoldUps {
    /** A revocation that takes longer holds the rebalance up. */
    public static final long LONG_MILLIS = 60_000;

    private HoldUps() {}

    /**
     * What an entry says of its member.
     *
     * @param kept the partitions or tasks that it did not give up; empty if the entry tells of a timeout
     */
    public record HoldUp(HistoryEntry entry, long millis, String kept) {}

    /** Empty unless the entry's member held the rebalance up. */
    public static Optional<HoldUp> in(HistoryEntry entry) {
        HistoryDetail facts = entry.facts();
        HoldUp holdUp = facts.kind() == HistoryDetail.Kind.REBALANCE_TIMEOUT_OVER
                ? new HoldUp(entry, facts.limitMillis(), "")
                : new HoldUp(entry, facts.held().millis(), facts.held().kept());
        return holdUp.millis() > LONG_MILLIS ? Optional.of(holdUp) : Optional.empty();
    }

    /** Notes a long revocation of a member that takes a step. The note restarts the count, so slow members cannot flood the history. */
    public static void onRevocationEnd(GroupDraft draft, GroupMember before) {
        describe(draft, before, lastChangeMillis(draft))
                .ifPresent(held -> EpochRecords.note(
                        draft,
                        Reason.MEMBER_CHANGED,
                        before.id(),
                        HistoryDetail.of("").with(held)));
    }

    /** The detail for the removal of a member, which is still in the group. */
    static HistoryDetail ofRemoval(GroupDraft draft, GroupMember member, Reason reason, HistoryDetail detail) {
        if (reason == Reason.REVOCATION_TIMED_OUT || reason == Reason.FENCED) {
            return detail;
        }
        long sinceMillis = draft.group()
                .history()
                .last()
                .flatMap(last -> last.openRebalance().filter(start -> hasNotMovedSince(member, start, last)))
                .map(HistoryEntry.Start::atMillis)
                .orElse(lastChangeMillis(draft));
        return describe(draft, member, sinceMillis).map(detail::with).orElse(detail);
    }

    /** An entry raises the group epoch by one at most. The epoch of a classic member may be old without any hold-up. */
    private static boolean hasNotMovedSince(GroupMember member, HistoryEntry.Start start, HistoryEntry last) {
        return !member.isClassic() && member.epoch() < last.groupEpoch() - (last.sequence() - start.sequence());
    }

    /** Every revocation was due by then. Milliseconds since 1970. */
    private static long lastChangeMillis(GroupDraft draft) {
        return Math.max(
                draft.group().typed().assignedAtMillis(),
                draft.group().history().last().map(HistoryEntry::atMillis).orElse(Long.MAX_VALUE));
    }

    private static Optional<HistoryDetail.Held> describe(GroupDraft draft, GroupMember member, long sinceWallMillis) {
        if (!member.current().isRevoking()) {
            return Optional.empty();
        }
        long nowMillis = draft.clock().nowMillis();
        long ledMillis =
                nowMillis - Math.min(nowMillis, draft.memory().connections().completeSinceMillis());
        long millis = Math.min(ledMillis, draft.clock().wallMillis() - sinceWallMillis);
        return millis <= LONG_MILLIS
                ? Optional.empty()
                : Optional.of(new HistoryDetail.Held(millis, member.describePendingRevocation(draft.group())));
    }
}
