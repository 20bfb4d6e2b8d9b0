package io.muster.quickstart;

import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.Refusal;
import java.util.List;
import java.util.Set;

/**
 * Counts of everything by which an application would notice its coordinator's death.
 *
 * @param rebalances rises of the group epoch
 * @param fenced heartbeats and commits that were refused because of the member's id or epoch
 * @param stateChanges of the application itself
 */
record Disturbances(int rebalances, long fenced, int stateChanges) {
    private static final Set<String> FENCING_ERRORS = Set.of(
            "FENCED_MEMBER_EPOCH",
            "STALE_MEMBER_EPOCH",
            "UNKNOWN_MEMBER_ID",
            "ILLEGAL_GENERATION",
            "FENCED_INSTANCE_ID");

    /** The totals so far. */
    static Disturbances of(GroupDetails group, List<Refusal> refusals, int stateChanges) {
        long fenced = refusals.stream()
                .filter(refusal -> FENCING_ERRORS.contains(refusal.getError()))
                .mapToLong(Refusal::getCount)
                .sum();
        return new Disturbances(group.getGroupEpoch(), fenced, stateChanges);
    }

    Disturbances since(Disturbances before) {
        return new Disturbances(
                rebalances - before.rebalances, fenced - before.fenced, stateChanges - before.stateChanges);
    }

    boolean isNone() {
        return rebalances == 0 && fenced == 0 && stateChanges == 0;
    }

    /** The verdict and its figures, in one line. */
    String text() {
        return "%s: %s, %s, %s of the application."
                .formatted(
                        isNone() ? "Nobody noticed" : "It was noticed",
                        count(rebalances, "rebalance"),
                        count(fenced, "fenced request"),
                        count(stateChanges, "state change"));
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
