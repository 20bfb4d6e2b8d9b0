package io.muster.core.versions;

import io.muster.core.collection.Counts;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Arrival;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Optional;

/** How a join may change a group's topology: by KIP-1071's epochs, or by versions that Muster numbers. */
public interface TopologyRules {
    /** Why the join's topology epoch cannot be used in this group. */
    Optional<Refused> refusal(GroupDraft draft, StreamsHeartbeat join);

    /** Whether the group accepts the valid topology of a join now. If not, the join has been answered or left to wait. */
    boolean accepts(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat join);

    /** Records the topology of an accepted join; returns whether it supersedes another. */
    boolean take(GroupDraft draft, StreamsHeartbeat join);

    /** Records in the history that a member updated the topology. */
    void note(GroupDraft draft, String memberId);

    /** Every topology that stays in use costs work whenever a topic changes. */
    static Optional<Refused> limitRefusal(GroupDraft draft, StreamsHeartbeat join, Topology sent) {
        VersionedGroup group = VersionedGroup.of(draft);
        Counts<Integer> all = group.topologyEpochs();
        Counts<Integer> users = draft.findMember(join.memberId())
                .map(VersionedGroup.Member.class::cast)
                .map(member -> all.add(member.profile().topologyEpoch(), -1))
                .orElse(all);
        List<Topology> staying = users.byKey().keys().stream()
                .flatMap(epoch -> group.topologies().find(epoch).stream())
                .toList();
        return ClientLimit.TOPOLOGIES_IN_USE
                .check(staying.size() + 1L)
                .or(() -> ClientLimit.TOPOLOGY_TOPICS_IN_USE.check(sent.topicCount()
                        + staying.stream().mapToLong(Topology::topicCount).sum()))
                .map(reason -> new Refused(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH, reason));
    }
}
