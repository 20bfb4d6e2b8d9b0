package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.collection.SafeCopies;
import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.Response.EndpointInformation;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.value.assignment.AssignorFailure;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one leadership remembers of a group and the log does not keep: emptied when the leadership ends and whenever an outcome is
 * unknown. All its times are the leader's monotonic milliseconds.
 *
 * @param commits admitted commits that are not settled yet
 * @param connections the members' connections, as far as this leadership has seen them
 * @param claim the claim operation that is under way
 * @param streams what the streams logic remembers
 * @param largeTarget the state of the target's computation in the background
 * @param patterns the state of the look-up of the group's patterns
 * @param derived values computed from the topics and configs
 * @param seek the step that a running seek is at
 * @param producers the members' transactional producers, if the group fences them
 * @param turnover the members that have joined lately, and whether such members keep leaving
 * @param unconfirmed the members that have yet to list what they were assigned
 */
public record LeaderMemory(
        CommitLedger commits,
        KnownConnections connections,
        ClaimProgress claim,
        StreamsMemory streams,
        PatternRequest patterns,
        LargeTarget largeTarget,
        CachedDerivation.Results derived,
        SeekProgress seek,
        KnownProducers producers,
        Turnover turnover,
        UnconfirmedAssignments unconfirmed) {
    /** A time before any clock reading, far enough from the minimum to avoid overflow. */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * Nothing is remembered. As long as the commits in flight are not known, no partition changes hands; a fence, or a claim that is
     * taken again, makes them known.
     */
    public static final LeaderMemory UNKNOWN = new LeaderMemory(
            CommitLedger.UNKNOWN,
            KnownConnections.UNKNOWN,
            ClaimProgress.IDLE,
            StreamsMemory.EMPTY,
            PatternRequest.NONE,
            LargeTarget.NONE,
            CachedDerivation.Results.NONE,
            SeekProgress.IDLE,
            KnownProducers.NONE,
            Turnover.NONE,
            UnconfirmedAssignments.NONE);

    /**
     * Whether the two differ only in what the keep-alive of a reconciled member ignores: commits, connections, derived values, the seek,
     * producers and unconfirmed assignments. The turnover's delay changes only with the group epoch.
     */
    public boolean answersKeepAlivesLike(LeaderMemory other) {
        return other.equals(new LeaderMemory(
                other.commits,
                other.connections,
                claim,
                streams,
                patterns,
                largeTarget,
                other.derived,
                other.seek,
                other.producers,
                other.turnover,
                other.unconfirmed));
    }

    /** Whether nothing is under way or wanted, and only the {@code TimerKey.RELEASE} timer is awaited. */
    public boolean awaitsOnlyRelease() {
        return claim.releaseArmed()
                && !claim.retryArmed()
                && claim.isQuiet()
                && claim.deletion().isEmpty()
                && claim.failures().waiter().isEmpty()
                && largeTarget.computingEpoch() == 0
                && !streams.creation().inFlight();
    }

    public LeaderMemory withCommits(CommitLedger next) {
        return new LeaderMemory(
                next,
                connections,
                claim,
                streams,
                patterns,
                largeTarget,
                derived,
                seek,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withConnections(KnownConnections next) {
        return new LeaderMemory(
                commits, next, claim, streams, patterns, largeTarget, derived, seek, producers, turnover, unconfirmed);
    }

    public LeaderMemory withClaim(ClaimProgress next) {
        return new LeaderMemory(
                commits,
                connections,
                next,
                streams,
                patterns,
                largeTarget,
                derived,
                seek,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withStreams(StreamsMemory next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                next,
                patterns,
                largeTarget,
                derived,
                seek,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withPatterns(PatternRequest next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                streams,
                next,
                largeTarget,
                derived,
                seek,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withLargeTarget(LargeTarget next) {
        return new LeaderMemory(
                commits, connections, claim, streams, patterns, next, derived, seek, producers, turnover, unconfirmed);
    }

    public LeaderMemory withDerived(CachedDerivation.Results next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                streams,
                patterns,
                largeTarget,
                next,
                seek,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withSeek(SeekProgress next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                streams,
                patterns,
                largeTarget,
                derived,
                next,
                producers,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withProducers(KnownProducers next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                streams,
                patterns,
                largeTarget,
                derived,
                seek,
                next,
                turnover,
                unconfirmed);
    }

    public LeaderMemory withTurnover(Turnover next) {
        return new LeaderMemory(
                commits,
                connections,
                claim,
                streams,
                patterns,
                largeTarget,
                derived,
                seek,
                producers,
                next,
                unconfirmed);
    }

    public LeaderMemory withUnconfirmed(UnconfirmedAssignments next) {
        return new LeaderMemory(
                commits, connections, claim, streams, patterns, largeTarget, derived, seek, producers, turnover, next);
    }

    /**
     * The state of a target computation in the background.
     *
     * @param computingEpoch the group epoch for which it is being computed; 0 if none is
     * @param failedEpoch the group epoch whose target could not be computed, or not be stored; 0 if there is none
     * @param assignor the name of the custom assignor that is running or has failed; otherwise empty
     * @param retry empty unless that assignor's last run failed
     */
    public record LargeTarget(int computingEpoch, int failedEpoch, String assignor, Optional<AssignorRetry> retry) {
        public static final LargeTarget NONE = new LargeTarget(0, 0, "", Optional.empty());
    }

    /**
     * The failures of a group's custom assignor since it last gave a target.
     *
     * @param sinceWallMillis when the first of them was reported, since 1970
     * @param dueMillis the assignor is not started again before this time
     */
    public record AssignorRetry(AssignorFailure last, int failures, long sinceWallMillis, long dueMillis) {}

    /**
     * The state of the look-up of a group's patterns.
     *
     * @param askedAtMillis when a gateway was last asked; {@link #NEVER} if none was
     * @param answered whether it answered
     */
    public record PatternRequest(long askedAtMillis, boolean answered) {
        public static final PatternRequest NONE = new PatternRequest(NEVER, true);
    }

    /**
     * Where the claim stands beyond what the log keeps. It runs one operation at a time, and what it knows of an operation ends with
     * it: otherwise {@code ClaimPhase} would admit members or commits on the strength of a join or fence that is over. The invariants
     * do not depend on which outcome a gateway reports.
     *
     * @param operation the operation that is under way; never a {@code Prioritize}, which only moves the running join ahead
     * @param wanted what to ask of upstream next, once it can be asked
     * @param firstJoin how far the first join has come; it has a stage only while an operation is under way
     * @param deletion admission id of the offset deletion for which the claim is suspended
     * @param retryArmed whether nothing is asked of upstream before the retry timer fires
     * @param releaseArmed whether the timer runs after which an empty group is given up
     * @param listing what the brokers show as the claim's partitions; an update is {@code SENT} only while an operation is under way
     * @param failures what went wrong lately
     */
    public record ClaimProgress(
            Optional<ClaimOperation> operation,
            Wanted wanted,
            FirstJoin firstJoin,
            Optional<String> deletion,
            boolean retryArmed,
            boolean releaseArmed,
            RetentionRestart retention,
            ClaimListing listing,
            ClaimFailures failures) {
        public static final ClaimProgress IDLE = new ClaimProgress(
                Optional.empty(),
                Wanted.NOTHING,
                FirstJoin.NONE,
                Optional.empty(),
                false,
                false,
                RetentionRestart.NONE,
                ClaimListing.NONE,
                ClaimFailures.NONE);

        public ClaimProgress {
            if (operation.orElse(null) instanceof ClaimOperation.Prioritize) {
                throw new IllegalStateException("a request to prioritize the join has replaced it");
            }
            if (operation.isEmpty() && firstJoin.stage() != FirstJoin.Stage.NONE) {
                throw new IllegalStateException("a join is " + firstJoin.stage() + ", but none is under way");
            }
            if (operation.isEmpty() && listing.update() == ClaimListing.Update.SENT) {
                throw new IllegalStateException("an update of the listing is sent, but no fence is under way");
            }
        }

        /** What a claim needs of upstream. */
        public enum Wanted {
            NOTHING,
            JOIN,
            FENCE,
            LEAVE
        }

        public ClaimProgress started(ClaimOperation next) {
            return withOperation(Optional.of(next)).wanting(Wanted.NOTHING);
        }

        /** Nothing is under way any more. The listing must already show the outcome. */
        public ClaimProgress ended() {
            return withFirstJoin(firstJoin.at(FirstJoin.Stage.NONE)).withOperation(Optional.empty());
        }

        private ClaimProgress withOperation(Optional<ClaimOperation> next) {
            return new ClaimProgress(
                    next, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, failures);
        }

        public ClaimProgress wanting(Wanted next) {
            return new ClaimProgress(
                    operation, next, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, failures);
        }

        /** Whether the operation under way is of this kind. */
        public boolean isRunning(Class<? extends ClaimOperation> kind) {
            return kind.isInstance(operation.orElse(null));
        }

        /** Whether no operation is under way or wanted. */
        public boolean isQuiet() {
            return operation.isEmpty() && wanted == Wanted.NOTHING;
        }

        public boolean locked() {
            return firstJoin.stage() == FirstJoin.Stage.LOCKED;
        }

        public ClaimProgress withFirstJoin(FirstJoin next) {
            return new ClaimProgress(
                    operation, wanted, next, deletion, retryArmed, releaseArmed, retention, listing, failures);
        }

        public ClaimProgress withDeletion(Optional<String> next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, next, retryArmed, releaseArmed, retention, listing, failures);
        }

        public ClaimProgress withRetryArmed(boolean next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, deletion, next, releaseArmed, retention, listing, failures);
        }

        public ClaimProgress withReleaseArmed(boolean next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, deletion, retryArmed, next, retention, listing, failures);
        }

        public ClaimProgress withRetention(RetentionRestart next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, next, listing, failures);
        }

        public ClaimProgress withListing(ClaimListing next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, next, failures);
        }

        public ClaimProgress withFailures(ClaimFailures next) {
            return new ClaimProgress(
                    operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, next);
        }
    }

    /**
     * The last restart of the brokers' offset retention for an empty group.
     *
     * @param brief whether the claim is taken only to restart it
     * @param atMillis when the claim last left, or tried to restart it
     * @param joinBeganAtMillis when the claim's last join began
     */
    public record RetentionRestart(boolean brief, long atMillis, long joinBeganAtMillis) {
        public static final RetentionRestart NONE = new RetentionRestart(false, NEVER, NEVER);
    }

    /**
     * What the brokers have as the claim's assignment and subscription. The maps are immutable, and not copied.
     *
     * @param partitionCounts by topic; empty if unknown
     * @param comparedWith the group's topic basis when the two were last compared
     */
    public record ClaimListing(
            SortedMap<String, Integer> partitionCounts,
            ClaimTopics topics,
            SortedMap<String, TopicInfo> comparedWith,
            Update update) {
        public static final ClaimListing NONE = new ClaimListing(
                Collections.emptySortedMap(), ClaimTopics.NONE, Collections.emptySortedMap(), Update.IDLE);

        /** How far an update has come. */
        public enum Update {
            IDLE,
            /** The claim's heartbeat is brought forward for it. */
            DUE,
            /** A fence is under way for its sake only. */
            SENT
        }

        public ClaimListing at(Update next) {
            return new ClaimListing(partitionCounts, topics, comparedWith, next);
        }
    }

    /**
     * What the last fence has shown of the claim's subscription.
     *
     * @param sinceMillis since when the fences have asked for these topics
     */
    public record ClaimTopics(ClaimSubscription asked, ClaimSubscription.Coverage coverage, long sinceMillis) {
        public static final ClaimTopics NONE =
                new ClaimTopics(ClaimSubscription.NONE, ClaimSubscription.Coverage.UNKNOWN, NEVER);
    }

    /**
     * How far the first join of a claim has come.
     *
     * @param servedOn the offsets that the group had when it was found vacant; known while members are served before the claim
     */
    public record FirstJoin(Stage stage, OffsetsDigest servedOn) {
        public static final FirstJoin NONE = new FirstJoin(Stage.NONE, OffsetsDigest.UNKNOWN);

        /** What is known of the try that is under way. */
        public enum Stage {
            /** None is, or it has reported nothing. */
            NONE,
            /** It waits behind the joins that somebody needs. */
            DEFERRED,
            /** It was deferred, and somebody needs it now. */
            PRIORITIZED,
            /** Upstream lists our member. */
            LOCKED
        }

        public FirstJoin at(Stage next) {
            return new FirstJoin(next, servedOn);
        }
    }

    /**
     * What went wrong with the claim lately.
     *
     * @param count tries in a row that did not succeed, for back-off
     * @param detail why the last one failed; empty if it did not
     * @param occupiedAtMillis when upstream last said that others live in the group: joins that arrived before are refused
     * @param occupants who lived there then; empty exactly if that time is {@link #NEVER}
     * @param waiter the latest of the Streams instances that wait for the occupants to leave; empty if none has waited lately
     */
    public record ClaimFailures(
            int count,
            String detail,
            long occupiedAtMillis,
            Optional<ClaimOutcome.Occupants> occupants,
            Optional<ClientInfo> waiter) {
        public static final ClaimFailures NONE = new ClaimFailures(0, "", NEVER, Optional.empty(), Optional.empty());

        public ClaimFailures {
            if (occupants.isEmpty() != (occupiedAtMillis == NEVER)) {
                throw new IllegalStateException("the occupants " + occupants + " were seen at " + occupiedAtMillis);
            }
        }

        public ClaimFailures withCount(int count, String why) {
            return new ClaimFailures(count, why, occupiedAtMillis, occupants, waiter);
        }

        public ClaimFailures withWaiter(Optional<ClientInfo> next) {
            return new ClaimFailures(count, detail, occupiedAtMillis, occupants, next);
        }
    }

    /**
     * What the streams logic remembers.
     *
     * @param creation the state of internal topic creation
     * @param endpoints the endpoint information that was last published; without a list if none was
     * @param delayEndsAtMillis when the initial rebalance delay is over; {@link #NEVER} if none runs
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
     * @param askedAtMillis when any member was last asked for one; {@link #NEVER} if none was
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

    /**
     * The state of creating a group's internal topics.
     *
     * @param inFlight whether a gateway was asked to create topics and did not report yet
     * @param failures message by topic of the last report
     * @param tries consecutive requests after which topics were still missing, for back-off
     * @param notBeforeMillis no further request before this time
     */
    public record TopicCreation(boolean inFlight, SortedMap<String, String> failures, int tries, long notBeforeMillis) {
        public static final TopicCreation IDLE = new TopicCreation(false, new TreeMap<>(), 0, NEVER);

        public TopicCreation {
            failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
        }
    }

    /**
     * The state of reading changelog end offsets.
     *
     * @param askedAtMillis when the pending request was sent; {@link #NEVER} if none is pending
     * @param stale whether members reported other offsets since a gateway was asked
     * @param failures consecutive incomplete answers, for back-off
     * @param notBeforeMillis no further request before this time
     * @param readAtMillis time of the last answer; {@link #NEVER} if there was none
     * @param ends the sums of ends in that answer, by topology epoch and ordered by task
     */
    public record EndOffsetReading(
            long askedAtMillis,
            boolean stale,
            int failures,
            long notBeforeMillis,
            long readAtMillis,
            Map<Integer, List<TaskOffset>> ends) {
        public static final EndOffsetReading IDLE = new EndOffsetReading(NEVER, false, 0, NEVER, NEVER, Map.of());

        public EndOffsetReading {
            ends = SafeCopies.mapOf(ends);
        }

        public EndOffsetReading askedAt(long millis) {
            return new EndOffsetReading(millis, false, failures, notBeforeMillis, readAtMillis, ends);
        }

        public EndOffsetReading toBeReadAgain() {
            return new EndOffsetReading(askedAtMillis, true, failures, notBeforeMillis, readAtMillis, ends);
        }

        public EndOffsetReading readAt(long millis, Map<Integer, List<TaskOffset>> sums) {
            return new EndOffsetReading(NEVER, stale, 0, NEVER, millis, sums);
        }

        public EndOffsetReading failed(long notBefore) {
            return new EndOffsetReading(NEVER, true, failures + 1, notBefore, readAtMillis, ends);
        }
    }
}
