package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.message.Response.EndpointInformation;
import io.muster.core.message.StreamsGroupRecord;
import java.util.Collections;
import java.util.SortedMap;

/**
 * What one leadership remembers of a Streams group only. Times are the leader's monotonic milliseconds.
 *
 * @param creation the state of internal topic creation
 * @param endpoints the endpoint information that was last published; without a list if none was
 * @param delayEndsAtMillis when the initial rebalance delay is over; {@link LeaderMemory#NEVER} if none runs
 * @param pacing when another changed topology may be compared
 * @param reading the state of reading changelog end offsets
 * @param justCreated whether the group has had only its first heartbeat; describe shows no partition counts until the second
 * @param abandoned the partition counts of repartition topics that lost their last reader, until a gateway is asked to count
 */
public record StreamsMemory(
        TopicCreation creation,
        EndpointInformation endpoints,
        long delayEndsAtMillis,
        Describer describer,
        ComparisonPacing pacing,
        EndOffsetReading reading,
        boolean justCreated,
        CopyProgress progress,
        SortedMap<String, Integer> abandoned) {
    public static final StreamsMemory EMPTY = new StreamsMemory(
            TopicCreation.IDLE,
            EndpointInformation.NONE,
            NEVER,
            Describer.NONE,
            ComparisonPacing.NONE,
            EndOffsetReading.IDLE,
            false,
            CopyProgress.NONE,
            Collections.emptySortedMap());

    public StreamsMemory withCreation(TopicCreation next) {
        return new StreamsMemory(
                next, endpoints, delayEndsAtMillis, describer, pacing, reading, justCreated, progress, abandoned);
    }

    public StreamsMemory withEndpoints(EndpointInformation next) {
        return new StreamsMemory(
                creation, next, delayEndsAtMillis, describer, pacing, reading, justCreated, progress, abandoned);
    }

    public StreamsMemory withDelayEndsAtMillis(long next) {
        return new StreamsMemory(
                creation, endpoints, next, describer, pacing, reading, justCreated, progress, abandoned);
    }

    public StreamsMemory withDescriber(Describer next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, next, pacing, reading, justCreated, progress, abandoned);
    }

    public StreamsMemory withPacing(ComparisonPacing next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, describer, next, reading, justCreated, progress, abandoned);
    }

    public StreamsMemory withJustCreated(boolean next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, describer, pacing, reading, next, progress, abandoned);
    }

    public StreamsMemory withReading(EndOffsetReading next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, describer, pacing, next, justCreated, progress, abandoned);
    }

    public StreamsMemory withProgress(CopyProgress next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, describer, pacing, reading, justCreated, next, abandoned);
    }

    public StreamsMemory withAbandoned(SortedMap<String, Integer> next) {
        return new StreamsMemory(
                creation, endpoints, delayEndsAtMillis, describer, pacing, reading, justCreated, progress, next);
    }

    /**
     * Spaces out the comparisons of a Streams group's topologies.
     *
     * @param nextAtMillis no other join is compared with the group's topologies before this time
     * @param memberId the sender of the join that caused this delay
     * @param arrivedAtMillis when that join arrived
     */
    public record ComparisonPacing(long nextAtMillis, String memberId, long arrivedAtMillis) {
        static final ComparisonPacing NONE = new ComparisonPacing(NEVER, "", NEVER);
    }

    /**
     * The member whose description of the topology the group should have.
     *
     * @param askedAtMillis when any member was last asked for one; {@link LeaderMemory#NEVER} if none was
     */
    public record Describer(String memberId, boolean hasPushed, long askedAtMillis) {
        static final Describer NONE = new Describer("", false, NEVER);
    }

    /**
     * What the last check of a Streams group's pending moves found.
     *
     * @param reports the members' task offsets at that time
     * @param unobservable by member id, the copies that the next target does not wait for
     * @param givenUp by member id, the tasks that are not moved there for load again, because their warm-ups showed no progress
     */
    public record CopyProgress(
            PersistentMap<String, StreamsGroupRecord.TaskOffsetsSet> reports,
            PersistentMap<String, Partitions<String>> unobservable,
            PersistentMap<String, Partitions<String>> givenUp) {
        public static final CopyProgress NONE =
                new CopyProgress(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

        /** Starts anew from these reports. */
        public CopyProgress observedFrom(PersistentMap<String, StreamsGroupRecord.TaskOffsetsSet> next) {
            return new CopyProgress(next, PersistentMap.empty(), givenUp);
        }
    }
}
