package io.muster.core.value.topology;

import java.util.Optional;

/**
 * A topology that Muster has numbered.
 *
 * @param topology without the configs and replication factors of its internal topics; its epoch is the version's number
 * @param sequence orders a group's versions by their last change of state
 * @param changedAtMillis when it got its state or, if it is old, lost its last member; in milliseconds since 1970; 0 if that is not known
 * @param approvedFrom the version from which an operator has approved the change to this one, or {@link #NONE}
 * @param replaced the version that was current when this one last rolled out, or {@link #NONE}
 * @param report what the brokers last said about the topics that the change to this version concerns
 * @param isDescribed whether the topology is predicted from a description, because no instance has sent it yet
 */
public record TopologyVersion(
        Topology topology,
        State state,
        long sequence,
        long changedAtMillis,
        int approvedFrom,
        int replaced,
        Optional<TopicReport> report,
        boolean isDescribed) {
    public static final int NONE = -1;

    /** What a join with this version does. */
    public enum State {
        /** It was never current. A join is checked as a change. */
        PROPOSED,
        CURRENT,
        /** Another version replaced it. Members join as stale until its roll is over. Later, a join is checked as a change. */
        OLD,
        /** Its members went, so the group returned to an older version. A join is checked as a change. */
        WITHDRAWN,
        /** An operator rolled it back. Once its members have gone, a join needs approval. */
        ROLLED_BACK
    }

    /**
     * A gateway's answer to the questions about a change.
     *
     * @param records those unread in the repartition topics that the change removes; {@link #UNKNOWN} if the brokers did not say
     * @param countedAtMillis milliseconds since 1970
     * @param historySequence where the group's history stood when the count began, or {@link #WHILE_WRITTEN}
     */
    public record TopicReport(long records, long countedAtMillis, long historySequence, TopicFacts facts) {
        public static final long UNKNOWN = -1;

        /** Members still wrote to the topics when the count began. */
        public static final long WHILE_WRITTEN = -1;
    }

    public int number() {
        return topology.epoch();
    }

    public TopologyVersion withState(State next, long nextSequence, long atMillis) {
        return new TopologyVersion(
                topology, next, nextSequence, atMillis, approvedFrom, replaced, Optional.empty(), isDescribed);
    }

    public TopologyVersion asDescribed() {
        return new TopologyVersion(topology, state, sequence, changedAtMillis, approvedFrom, replaced, report, true);
    }

    /** Replaces a predicted topology, and keeps the number. */
    public TopologyVersion withSentTopology(Topology sent) {
        return new TopologyVersion(
                sent.withEpoch(number()), state, sequence, changedAtMillis, approvedFrom, replaced, report, false);
    }

    public TopologyVersion withApprovedFrom(int version) {
        return new TopologyVersion(topology, state, sequence, changedAtMillis, version, replaced, report, isDescribed);
    }

    public TopologyVersion withReplaced(int version) {
        return new TopologyVersion(
                topology, state, sequence, changedAtMillis, approvedFrom, version, report, isDescribed);
    }

    public TopologyVersion withReport(TopicReport next) {
        return new TopologyVersion(
                topology, state, sequence, changedAtMillis, approvedFrom, replaced, Optional.of(next), isDescribed);
    }
}
