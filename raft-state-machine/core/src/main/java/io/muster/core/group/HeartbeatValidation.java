package io.muster.core.group;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.ClientText;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.value.GroupError;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat's own fields, in the same order as Kafka. */
public final class HeartbeatValidation {
    private HeartbeatValidation() {}

    /** @param memberIdNeeded whether the client must supply a member id */
    public static Optional<Refused> emptyStrings(MemberHeartbeat heartbeat, boolean memberIdNeeded) {
        return unless(!memberIdNeeded || !isBlank(heartbeat.memberId()), "MemberId can't be empty.")
                .or(() -> unless(!isBlank(heartbeat.groupId()), "GroupId can't be empty."))
                .or(() -> unless(!isBlank(heartbeat.instanceId()), "InstanceId can't be empty."))
                .or(() -> unless(!isBlank(heartbeat.rackId()), "RackId can't be empty."));
    }

    /** Refuses ids that Kafka's protocol could not carry again, in a request to a broker or in a description. A member may always leave. */
    public static Optional<Refused> longStrings(MemberHeartbeat heartbeat) {
        return heartbeat.leaves()
                ? Optional.empty()
                : longStrings(Arrays.asList(
                        heartbeat.groupId(),
                        heartbeat.memberId(),
                        heartbeat.instanceId(),
                        heartbeat.rackId(),
                        heartbeat.client().clientId()));
    }

    /** Refuses with INVALID_REQUEST if any of the strings is past {@link ClientLimit#STRING_BYTES}. */
    public static Optional<Refused> longStrings(Collection<? extends @Nullable String> strings) {
        long max = 0;
        for (String string : strings) {
            if (string != null && string.length() > ClientLimit.STRING_BYTES.max() / ClientText.MAX_BYTES_PER_CHAR) {
                max = Math.max(max, ClientText.utf8Length(string));
            }
        }
        return past(ClientLimit.STRING_BYTES, max);
    }

    /** Refuses with INVALID_REQUEST if the count is past the limit. */
    public static Optional<Refused> past(ClientLimit limit, long count) {
        return limit.check(count).map(reason -> new Refused(GroupError.INVALID_REQUEST, reason));
    }

    /**
     * Checks the member epoch and what goes with it.
     *
     * @param ofJoin further checks for a join, besides its rebalance timeout
     * @param unknownEpoch the error message for an invalid epoch
     */
    public static Optional<Refused> epoch(
            MemberHeartbeat heartbeat, Supplier<Optional<Refused>> ofJoin, String unknownEpoch) {
        if (heartbeat.joins()) {
            return unless(
                            heartbeat.rebalanceTimeoutMillis() != -1,
                            "RebalanceTimeoutMs must be provided in first request.")
                    .or(ofJoin);
        }
        if (heartbeat.memberEpoch() == MemberHeartbeat.TEMPORARY_LEAVE_EPOCH) {
            return unless(heartbeat.instanceId() != null, "InstanceId can't be null.");
        }
        return unless(heartbeat.memberEpoch() > MemberHeartbeat.TEMPORARY_LEAVE_EPOCH, unknownEpoch);
    }

    /** Refuses with INVALID_REQUEST unless the condition holds. */
    public static Optional<Refused> unless(boolean fine, String message) {
        return fine ? Optional.empty() : Refused.because(GroupError.INVALID_REQUEST, message);
    }

    /** Trims as Kafka does: non-ASCII spaces are not blank. */
    private static boolean isBlank(@Nullable String value) {
        return value != null && value.trim().isEmpty();
    }
}
