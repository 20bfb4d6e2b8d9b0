package io.muster.cluster.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** What a raw member knows of its place in the group, and whether it may be told that it has none. */
final class Membership {
    private static final Duration SAFE = RoamingGroup.SESSION.dividedBy(2);
    private static final String BEHIND = "has a smaller member epoch";

    private final String memberId;
    private final Violations violations;
    private final LongSupplier nanos;

    /** For each unanswered join that may still arrive, the {@linkplain RoamingGroup#recoveries recoveries} before it was given up. */
    private final List<Integer> lateJoins = new ArrayList<>();

    private int epoch;
    private long goodNanos;
    private int unheard;
    private boolean goesOn = true;

    /**
     * The circumstances in which a heartbeat was sent.
     *
     * @param recoveries see {@link RoamingGroup#recoveries}
     */
    record Sent(int recoveries, boolean ownsPartitions) {}

    Membership(String memberId, Violations violations, LongSupplier nanos) {
        this.memberId = memberId;
        this.violations = violations;
        this.nanos = nanos;
        this.goodNanos = nanos.getAsLong();
    }

    /** The member epoch, 0 before the first answer. */
    int epoch() {
        return epoch;
    }

    /** Whether it is a member still, or not yet. */
    boolean goesOn() {
        return goesOn;
    }

    /** A heartbeat was sent, and got no answer or a retriable error. */
    void heardNothing(int recoveries) {
        unheard++;
        if (epoch == 0) {
            lateJoins.add(recoveries);
        }
    }

    /** What a heartbeat was answered. */
    void told(Sent sent, ConsumerGroupHeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        switch (error) {
            case NONE -> {
                if (answer.memberEpoch() < epoch) {
                    violations.add(
                            "the epoch of %s fell from %d to %d".formatted(memberId, epoch, answer.memberEpoch()));
                }
                epoch = answer.memberEpoch();
                goodNanos = nanos.getAsLong();
                unheard = 0;
                // No fault holds these back any more, and this answer has shown what they did.
                lateJoins.removeIf(recoveries -> recoveries < sent.recoveries());
            }
            case UNKNOWN_MEMBER_ID -> removed(error, false);
            case FENCED_MEMBER_EPOCH ->
                removed(error, String.valueOf(answer.errorMessage()).contains(BEHIND) && mayBeBehind(sent));
            default -> {
                violations.add("a heartbeat of %s was answered %s".formatted(memberId, error));
                goesOn = false;
            }
        }
    }

    /**
     * Each unanswered request may have raised the member's epoch once, and the coordinator accepts a member that is one epoch behind.
     * But a join that a paused gateway delivers late also says that the member owns nothing. As in Kafka, the member may then lose
     * partitions that it still reports.
     */
    private boolean mayBeBehind(Sent sent) {
        return unheard + lateJoins.size() > 1 || (!lateJoins.isEmpty() && sent.ownsPartitions());
    }

    /** A member whose heartbeats are answered is not removed. */
    private void removed(Errors error, boolean explained) {
        Duration silent = Duration.ofNanos(nanos.getAsLong() - goodNanos);
        if (epoch > 0 && silent.compareTo(SAFE) < 0 && !explained) {
            violations.add(
                    "%s was told %s at epoch %d, %d ms after its last heartbeat, with %d unanswered and %d late joins"
                            .formatted(memberId, error, epoch, silent.toMillis(), unheard, lateJoins.size()));
        }
        goesOn = false;
    }
}
