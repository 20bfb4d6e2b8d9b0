package io.muster.cluster.twin;

import io.muster.cluster.twin.Fact.Kind;

/** What the events do to an application on Kafka too. Chance decides which twin it hits, so the other need not show it. */
enum Cause implements Excuse {
    /** Its successor reads what it had not committed. Until its session ends, its instance id is taken and its group is not empty. */
    VANISHED_MEMBER {
        @Override
        public boolean explains(Suspect harm) {
            return (harm.isRepeatedRead() && harm.spans(Kind.VANISHED))
                    || (harm.isRefusedForASession()
                            && harm.follows(ReadPass.SESSION_MILLIS + Verdict.CHANCE_MILLIS, Kind.VANISHED));
        }
    },
    /** The earlier harm is judged by itself. */
    EARLIER_HARM {
        @Override
        public boolean explains(Suspect harm) {
            return harm.isRepeatedRead() && (harm.spans(Kind.ERROR, Kind.LOST) || harm.spansOffsetBack());
        }
    },
    RESET {
        @Override
        public boolean explains(Suspect harm) {
            return harm.is(Harm.Type.OFFSET_BACK) && harm.harm().detail().endsWith(" to 0") && harm.isNear(Kind.RESET);
        }
    },
    MISSING_TOPIC {
        @Override
        public boolean explains(Suspect harm) {
            return harm.isError(Suspect.MISSING_TOPIC) && harm.isNear(Kind.CREATED, Kind.DELETED, Kind.SUBSCRIBED);
        }
    },
    /** Clients know a partition by its name, so for a moment they take their place in the old topic for one in the new. */
    RECREATED_TOPIC {
        @Override
        public boolean explains(Suspect harm) {
            return harm.is(Harm.Type.MISSED)
                    ? harm.isWithinDeletedOffsets()
                    : (harm.is(Harm.Type.OFFSET_BACK) || harm.is(Harm.Type.TWO_OWNERS)) && harm.isNear(Kind.DELETED);
        }
    },
    /**
     * A coordinator that is not loaded when a topic is deleted keeps its offsets, and the warnings of them are true. librdkafka then commits
     * nothing while the new topic's leader epoch is below the kept one.
     */
    KEPT_OFFSET {
        @Override
        public boolean explains(Suspect harm) {
            return harm.isWarning("(OFFSET_BEYOND_END|RECORDS_SKIPPED):.*beyond the end.*")
                    ? harm.keptOffsets().findAny().isPresent()
                    : harm.client().isLibrdkafka()
                            && (harm.isWarning("STUCK:.*") || harm.isRepeatedRead())
                            && harm.keptOffsets().anyMatch(harm::isStillCommitted);
        }
    },
    /** librdkafka may never fetch a partition of a topic that was created again after a broker's restart, although it has been given it. */
    UNFETCHED_NEW_TOPIC {
        @Override
        public boolean explains(Suspect harm) {
            return harm.client().isLibrdkafka() && harm.isStallOfAssignedNewTopic();
        }
    },
    /** A rebalance pauses all of librdkafka's partitions. One that is looking up its first offset just then can go there twice. */
    REPEATED_RESET {
        @Override
        public boolean explains(Suspect harm) {
            return harm.client().isLibrdkafka() && harm.isRepeatedWithinNewAssignment();
        }
    },
    /** The Java client commits no position that it has yet to validate with the partition's new leader. */
    NEW_PARTITION_LEADER {
        @Override
        public boolean explains(Suspect harm) {
            return !harm.client().isLibrdkafka() && harm.followsRevocationNear(Kind.BROKER_STOPS);
        }
    },
    /** librdkafka gives up on a commit after two retries, and a retry can overtake a newer commit. */
    NEW_COORDINATOR {
        @Override
        public boolean explains(Suspect harm) {
            return harm.isFailedCommitOfLibrdkafkaNear(Kind.COORDINATOR_MOVES, Kind.BROKER_STOPS);
        }
    },
    /** A client that closes does not look for its coordinator again, so its partitions wait for the end of its session. */
    LOST_LEAVE {
        @Override
        public boolean explains(Suspect harm) {
            return harm.followsLeaveLostIn(Kind.COORDINATOR_MOVES, Kind.BROKER_STOPS);
        }
    },
    /** A cooperative Java consumer keeps its partitions while it rejoins. If it closes then, it calls them lost, and commits nothing. */
    CLOSED_IN_REBALANCE {
        @Override
        public boolean explains(Suspect harm) {
            return harm.client() == ClientKind.JAVA_COOPERATIVE
                    && harm.is(Harm.Type.LOST_PARTITION)
                    && harm.harm().detail().endsWith(JavaApplication.CLOSING)
                    && harm.mayBeInARebalance();
        }
    },
    /** A classic librdkafka consumer that closes right after it has changed its subscription leaves first, and commits afterwards. */
    CLOSED_AFTER_SUBSCRIBING {
        @Override
        public boolean explains(Suspect harm) {
            long millis = Suspect.SOON_MILLIS / 5;
            return harm.client() == ClientKind.LIBRDKAFKA_EAGER
                    && harm.isError("UNKNOWN_MEMBER_ID:.*")
                    && harm.follows(millis, Kind.STOPPED)
                    && harm.follows(millis, Kind.SUBSCRIBED, Kind.UNSUBSCRIBED);
        }
    },
    /** A cooperative Java consumer commits before it rejoins, reads on until the answer, and then gives up partitions without a commit. */
    READ_WHILE_REJOINING {
        @Override
        public boolean explains(Suspect harm) {
            return harm.client() == ClientKind.JAVA_COOPERATIVE && harm.wasReadBetweenCommitAndRevocation();
        }
    },
    /** It stays in the group for its session. */
    STOPPED_STATIC_MEMBER {
        @Override
        public boolean explains(Suspect harm) {
            return harm.isError("ResetUnknownMemberId.*")
                    && harm.client().isStatic()
                    && harm.follows(ReadPass.SESSION_MILLIS + Verdict.CHANCE_MILLIS, Kind.STOPPED);
        }
    },
    /** The twin was not healthy: a client was refused, kept restarting, vanished or stalled. Errors and stalls are judged by themselves. */
    TRUE_WARNING {
        @Override
        public boolean explains(Suspect harm) {
            return (harm.isWarning("REFUSED:.*") && harm.hasFeltARefusal())
                    || (harm.isWarning("RESTARTING:.*") && harm.hasRestartedAsOftenAsWarned())
                    // Streams' transactions time out after 10 s, and it then joins again.
                    || (harm.isWarning(
                                    "(TRANSACTION_FENCED|FLAPPING):.*|REFUSED:.* got (INVALID_PRODUCER_EPOCH|PRODUCER_FENCED) .*")
                            && !harm.client().isConsumer()
                            && harm.hasStallOf(10_000))
                    || (harm.isWarning("SILENT:.*") && harm.mayHaveADeadMember())
                    || (harm.isWarning("STUCK:.*") && harm.hasStallOf(60_000));
        }
    }
}
