package io.muster.core.streams;

import io.muster.core.message.Arrival;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import java.util.Optional;

/** How a join may change a group's topology: by KIP-1071's epochs, or by versions that Muster numbers. */
interface TopologyRules {
    /** Why the join's topology epoch cannot be used in this group. */
    Optional<Refused> refusal(GroupDraft draft, StreamsHeartbeat join);

    /** Whether the group accepts the valid topology of a join now. If not, the join has been answered or left to wait. */
    boolean accepts(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat join);

    /** Records the topology of an accepted join; returns whether it supersedes another. */
    boolean take(GroupDraft draft, StreamsHeartbeat join);

    /** Records in the history that a member updated the topology. */
    void note(GroupDraft draft, String memberId);
}
