package io.muster.codec;

import io.muster.codec.proto.Records.StreamsTopologyVersionSet;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.UnknownRecordException;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import io.muster.core.value.topology.TopologyVersion.TopicReport;
import java.util.Optional;

/** Translates the versions of a Streams group's topology. */
final class TopologyVersionCodec {
    private TopologyVersionCodec() {}

    static StreamsTopologyVersionSet encode(TopologyVersion version) {
        StreamsTopologyVersionSet.Builder message = StreamsTopologyVersionSet.newBuilder()
                .setTopology(TopologyCodec.encode(version.topology()))
                .setState(encode(version.state()))
                .setSequence(version.sequence())
                .setChangedAtMillis(version.changedAtMillis())
                .setApprovedFrom(version.approvedFrom())
                .setReplaced(version.replaced())
                .setDescribed(version.isDescribed());
        version.report()
                .ifPresent(unread -> message.setUnread(StreamsTopologyVersionSet.UnreadRecords.newBuilder()
                        .setRecords(unread.records())
                        .setCountedAtMillis(unread.countedAtMillis())
                        .setHistorySequence(unread.historySequence())));
        version.report()
                .map(TopicReport::facts)
                .filter(facts -> !facts.equals(TopicFacts.NONE))
                .ifPresent(facts -> message.getUnreadBuilder().setFacts(TopologyCodec.encodeFacts(facts)));
        return message.build();
    }

    static TopologyVersion decode(StreamsTopologyVersionSet message) {
        return new TopologyVersion(
                TopologyCodec.decode(message.getTopology()),
                decode(message.getState()),
                message.getSequence(),
                message.getChangedAtMillis(),
                message.getApprovedFrom(),
                message.getReplaced(),
                message.hasUnread() ? Optional.of(decode(message.getUnread())) : Optional.empty(),
                message.getDescribed());
    }

    private static TopicReport decode(StreamsTopologyVersionSet.UnreadRecords message) {
        return new TopicReport(
                message.getRecords(),
                message.getCountedAtMillis(),
                message.getHistorySequence(),
                TopologyCodec.decodeFacts(message.getFacts()));
    }

    private static StreamsTopologyVersionSet.State encode(State state) {
        return switch (state) {
            case PROPOSED -> StreamsTopologyVersionSet.State.STATE_PROPOSED;
            case CURRENT -> StreamsTopologyVersionSet.State.STATE_CURRENT;
            case OLD -> StreamsTopologyVersionSet.State.STATE_OLD;
            case WITHDRAWN -> StreamsTopologyVersionSet.State.STATE_WITHDRAWN;
            case ROLLED_BACK -> StreamsTopologyVersionSet.State.STATE_ROLLED_BACK;
        };
    }

    private static State decode(StreamsTopologyVersionSet.State state) {
        return switch (state) {
            case STATE_PROPOSED -> State.PROPOSED;
            case STATE_CURRENT -> State.CURRENT;
            case STATE_OLD -> State.OLD;
            case STATE_WITHDRAWN -> State.WITHDRAWN;
            case STATE_ROLLED_BACK -> State.ROLLED_BACK;
            case STATE_UNSPECIFIED, UNRECOGNIZED ->
                throw new UnknownRecordException("a topology version in a state that this release does not know");
        };
    }
}
