package io.muster.core.streams;

import io.muster.core.message.Response.EndpointInformation;
import io.muster.core.message.Response.EndpointPartitions;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import java.util.List;

/**
 * The endpoint information for interactive queries (KIP-1071). Its epoch changes whenever its content does, whatever the cause, and
 * lives in the leader's memory.
 */
final class MemberEndpoints {
    /** Leaves as many epochs again before an overflow. */
    private static final int FIRST_EPOCHS = 1 << 30;

    private static final CachedDerivation<StreamsGroup, List<EndpointPartitions>> HOSTS =
            new CachedDerivation<>(HostPartitions::of, MemberEndpoints::serveAlike);

    private MemberEndpoints() {}

    /** Reports of task offsets change nothing here, and must not cost a walk through all members. */
    @SuppressWarnings("ReferenceEquality") // Both are immutable, and equals would be that walk.
    private static boolean serveAlike(StreamsGroup one, StreamsGroup other) {
        return one.members().index() == other.members().index() && one.topologies() == other.topologies();
    }

    /** The information as the draft stands. Call it once per decision, after all members have taken their steps. */
    @SuppressWarnings(
            "ReferenceEquality") // An equal list is remembered too, so that the next decision need not compare them.
    static EndpointInformation publish(GroupDraft draft) {
        StreamsGroup group = StreamsGroup.of(draft);
        List<EndpointPartitions> hosts = group.members().endpoints().isEmpty() ? List.of() : HOSTS.of(draft, group);
        EndpointInformation last = draft.memory().streams().endpoints();
        if (hosts == last.endpoints()) {
            return last;
        }
        boolean takesOver =
                last.endpoints() == null && !StreamsGroup.of(draft.before()).isEmpty();
        if (takesOver && hosts.isEmpty()) {
            return new EndpointInformation(0, hosts);
        }
        EndpointInformation next = new EndpointInformation(takesOver ? unusedEpoch(draft) : epoch(last, hosts), hosts);
        draft.remember(draft.memory().withStreams(draft.memory().streams().withEndpoints(next)));
        return next;
    }

    private static int epoch(EndpointInformation last, List<EndpointPartitions> hosts) {
        return last.endpoints() == null || hosts.equals(last.endpoints()) ? last.epoch() : last.epoch() + 1;
    }

    /** A new leader must not count from 0 again: a member may know one of those epochs with other content. */
    private static int unusedEpoch(GroupDraft draft) {
        return Math.floorMod(draft.clock().wallMillis(), FIRST_EPOCHS);
    }

    /** What to send in answer to a heartbeat. The epoch in a join may be that of an earlier group. */
    static EndpointInformation forMember(EndpointInformation published, StreamsHeartbeat heartbeat) {
        boolean isKnown = heartbeat.endpointInformationEpoch() == published.epoch()
                && (!heartbeat.joins() || List.of().equals(published.endpoints()));
        return isKnown ? new EndpointInformation(published.epoch(), null) : published;
    }
}
