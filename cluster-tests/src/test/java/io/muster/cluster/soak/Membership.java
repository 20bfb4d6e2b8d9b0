package io.muster.cluster.soak;

import java.time.Duration;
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

    private int epoch;
    private long goodNanos;
    private int unanswered;
    private boolean goesOn = true;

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
    void onNoResponse() {
        unanswered++;
    }

    /** What a heartbeat was answered. */
    void onResponse(ConsumerGroupHeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        switch (error) {
            case NONE -> {
                if (answer.memberEpoch() < epoch) {
                    violations.add(
                            "the epoch of %s fell from %d to %d".formatted(memberId, epoch, answer.memberEpoch()));
                }
                epoch = answer.memberEpoch();
                goodNanos = nanos.getAsLong();
                unanswered = 0;
            }
            case UNKNOWN_MEMBER_ID -> removed(error, false);
            case FENCED_MEMBER_EPOCH ->
                removed(error, String.valueOf(answer.errorMessage()).contains(BEHIND) && mayBeBehind());
            default -> {
                violations.add("a heartbeat of %s was answered %s".formatted(memberId, error));
                goesOn = false;
            }
        }
    }

    /** Each unanswered request may have raised the member's epoch once, and the coordinator accepts a member that is one epoch behind. */
    private boolean mayBeBehind() {
        return unanswered > 1;
    }

    /** A member whose heartbeats are answered is not removed. */
    private void removed(Errors error, boolean explained) {
        Duration silent = Duration.ofNanos(nanos.getAsLong() - goodNanos);
        if (epoch > 0 && silent.compareTo(SAFE) < 0 && !explained) {
            violations.add("%s was told %s at epoch %d, %d ms after its last heartbeat, with %d unanswered"
                    .formatted(memberId, error, epoch, silent.toMillis(), unanswered));
        }
        goesOn = false;
    }
}
