package io.muster.core.streams;

import io.muster.core.group.MemberRemoval;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.streams.assignment.StreamsGroupEpoch;
import io.muster.core.streams.state.FormerProcesses;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;

/** What a Streams group does when it loses a member. */
final class StreamsRemoval {
    static final MemberRemoval REMOVAL = new MemberRemoval(StreamsRemoval::after, StreamsRemoval::before);

    private StreamsRemoval() {}

    private static void before(GroupDraft draft, GroupMember member) {
        FormerProcesses.onRemoval(draft, member);
        ApplicationShutdown.onRemoval(draft, member);
    }

    private static void after(GroupDraft draft, Reason reason, String memberId, HistoryDetail detail) {
        StreamsGroupEpoch.raiseAfterRemoval(draft, reason, memberId, detail);
        if (StreamsGroup.of(draft).isEmpty()) {
            InitialDelay.stop(draft);
        }
    }
}
