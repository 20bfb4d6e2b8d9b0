package io.muster.core.group;

import io.muster.core.message.CommonRecord;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topic.TopicInfo;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** Emits the records that accompany a new group epoch in any group type. */
public final class EpochRecords {
    private static final CachedDerivation<SortedSet<String>, Optional<SortedMap<String, TopicInfo>>> NEXT_BASIS =
            new CachedDerivation<>(
                    (draft, topics) -> Optional.of(KnownTopics.of(draft).existing(topics))
                            .filter(basis -> !basis.equals(draft.group().topicBasis())));

    private EpochRecords() {}

    /** Those of the topics that exist; empty if they are the group's basis already. */
    public static Optional<SortedMap<String, TopicInfo>> nextBasis(GroupDraft draft, SortedSet<String> topics) {
        return NEXT_BASIS.of(draft, topics);
    }

    /** Records the topics for the next target, if they changed. Returns whether they did. */
    public static boolean updateBasis(GroupDraft draft, SortedSet<String> topics) {
        Optional<SortedMap<String, TopicInfo>> next = nextBasis(draft, topics);
        next.ifPresent(basis -> draft.emit(new CommonRecord.TopicBasisSet(basis)));
        return next.isPresent();
    }

    /**
     * Adds a history entry about a member, whether or not the epoch was raised.
     *
     * @param memberId may be a member that this decision removed; empty if the entry is about no member
     */
    public static void note(GroupDraft draft, Reason reason, String memberId, String detail) {
        note(draft, reason, memberId, HistoryDetail.of(detail));
    }

    public static void note(GroupDraft draft, Reason reason, String memberId, HistoryDetail detail) {
        Optional<GroupMember> member =
                draft.findMember(memberId).or(() -> draft.before().typed().find(memberId));
        draft.history(
                reason,
                memberId,
                member.map(some -> detail.with(HistoryMessages.ofMember(reason, some.profile())))
                        .orElse(detail));
    }

    /** Notes that a static member is back under its old member id. Nothing else would show that it keeps leaving. */
    public static void noteReturn(GroupDraft draft, String memberId) {
        note(draft, Reason.RETURNED, memberId, "");
    }
}
