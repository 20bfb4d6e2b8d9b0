package io.muster.core.group;

import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.HistoryEntry;
import io.muster.core.value.HistoryEntry.Reason;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes into the history who held a rebalance up, when the revocation ends, and reads it back. Nothing stores when a member was asked,
 * so the time is a lower bound that follows from the target and the history. It does not reach back beyond this leadership.
 */
public final class HoldUps {
    /** A revocation that takes longer holds the rebalance up. */
    public static final long LONG_MILLIS = 60_000;

    private static final Pattern WRITTEN =
            Pattern.compile("(?:^|: )(held the rebalance up for ([0-9]{1,15}) ms with ([^;]*)(?:; )?)");
    private static final Pattern TIMED_OUT = Pattern.compile(" within ([0-9]{1,10}) ms$");

    private HoldUps() {}

    /**
     * What an entry says of its member.
     *
     * @param kept the partitions or tasks that it did not give up; empty if the entry tells of a timeout
     */
    public record HoldUp(HistoryEntry entry, long millis, String kept) {}

    /** Empty unless the entry's member held the rebalance up. */
    public static Optional<HoldUp> in(HistoryEntry entry) {
        boolean timedOut = entry.reason() == Reason.REVOCATION_TIMED_OUT;
        Matcher found = (timedOut ? TIMED_OUT : WRITTEN).matcher(entry.detail());
        if (entry.memberId().isEmpty() || !found.find()) {
            return Optional.empty();
        }
        HoldUp holdUp = timedOut
                ? new HoldUp(entry, Long.parseLong(found.group(1)), "")
                : new HoldUp(entry, Long.parseLong(found.group(2)), found.group(3));
        return holdUp.millis() > LONG_MILLIS ? Optional.of(holdUp) : Optional.empty();
    }

    /** A detail without what {@link #in} reads from it. */
    public static String without(String detail) {
        Matcher found = WRITTEN.matcher(detail);
        return found.find() ? detail.substring(0, found.start(1)) + detail.substring(found.end(1)) : detail;
    }

    /** Notes a long revocation of a member that takes a step. The note restarts the count, so slow members cannot flood the history. */
    static void onRevocationEnd(GroupDraft draft, GroupMember before) {
        describe(draft, before, lastChangeMillis(draft))
                .ifPresent(detail -> EpochRecords.note(draft, Reason.MEMBER_CHANGED, before.id(), detail));
    }

    /** The detail for the removal of a member, which is still in the group. */
    static String ofRemoval(GroupDraft draft, GroupMember member, Reason reason, String detail) {
        if (reason == Reason.REVOCATION_TIMED_OUT || reason == Reason.FENCED) {
            return detail;
        }
        long sinceMillis = draft.group()
                .history()
                .last()
                .flatMap(last -> last.openRebalance().filter(start -> hasNotMovedSince(member, start, last)))
                .map(HistoryEntry.Start::atMillis)
                .orElse(lastChangeMillis(draft));
        return describe(draft, member, sinceMillis)
                .map(holdUp -> detail.isEmpty() ? holdUp : holdUp + "; " + detail)
                .orElse(detail);
    }

    /** An entry raises the group epoch by one at most. */
    private static boolean hasNotMovedSince(GroupMember member, HistoryEntry.Start start, HistoryEntry last) {
        return member.epoch() < last.groupEpoch() - (last.sequence() - start.sequence());
    }

    /** Every revocation was due by then. Milliseconds since 1970. */
    private static long lastChangeMillis(GroupDraft draft) {
        return Math.max(
                draft.group().typed().assignedAtMillis(),
                draft.group().history().last().map(HistoryEntry::atMillis).orElse(Long.MAX_VALUE));
    }

    private static Optional<String> describe(GroupDraft draft, GroupMember member, long sinceWallMillis) {
        if (!member.current().isRevoking()) {
            return Optional.empty();
        }
        long nowMillis = draft.clock().nowMillis();
        long ledMillis =
                nowMillis - Math.min(nowMillis, draft.memory().connections().completeSinceMillis());
        long millis = Math.min(ledMillis, draft.clock().wallMillis() - sinceWallMillis);
        return millis <= LONG_MILLIS
                ? Optional.empty()
                : Optional.of("held the rebalance up for " + millis + " ms with "
                        + member.describePendingRevocation(draft.group()));
    }
}
