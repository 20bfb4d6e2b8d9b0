package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.Finding.Severity;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.HealthCounts;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest.Order;
import java.util.List;
import java.util.stream.Stream;

/** Counts groups by their health. */
public final class HealthTotals {
    private static final int MAX_NAMED = 5;
    private static final String NO_ROOM =
            "the leader's heap has no room for its past, so stuck partitions go unnoticed";

    private HealthTotals() {}

    public static HealthCounts of(List<GroupListing> sampled) {
        HealthCounts.Builder counts = HealthCounts.newBuilder().setSampled(sampled.size());
        for (GroupListing group : sampled) {
            GroupHealth health = group.getHealth();
            Severity severity = health.getWorst().getSeverity();
            counts.setProblems(counts.getProblems() + (severity == Severity.SEVERITY_PROBLEM ? 1 : 0))
                    .setWarnings(counts.getWarnings() + (severity == Severity.SEVERITY_WARNING ? 1 : 0))
                    .setClassic(counts.getClassic() + (group.getType() == GroupType.GROUP_TYPE_CLASSIC ? 1 : 0));
            counts.setWithRacks(counts.getWithRacks() + (health.getHasRacks() ? 1 : 0));
            String trouble = health.hasLag() && !health.hasLagMillis() ? NO_ROOM : health.getLagTrouble();
            if (!trouble.isEmpty()) {
                counts.setUnknownLag(counts.getUnknownLag() + 1).setLagTrouble(trouble);
            }
        }
        return counts.addAllWorst(worst(sampled.stream())).build();
    }

    /** Adds up the counts of several shards or nodes. */
    public static HealthCounts sum(List<HealthCounts> parts) {
        HealthCounts.Builder sum = HealthCounts.newBuilder();
        for (HealthCounts part : parts) {
            sum.setSampled(sum.getSampled() + part.getSampled())
                    .setProblems(sum.getProblems() + part.getProblems())
                    .setWarnings(sum.getWarnings() + part.getWarnings())
                    .setUnsampled(sum.getUnsampled() + part.getUnsampled())
                    .setClassic(sum.getClassic() + part.getClassic())
                    .setWithRacks(sum.getWithRacks() + part.getWithRacks())
                    .setUnknownLag(sum.getUnknownLag() + part.getUnknownLag())
                    .setLagTrouble(part.getLagTrouble().isEmpty() ? sum.getLagTrouble() : part.getLagTrouble());
        }
        return sum.addAllWorst(worst(parts.stream().flatMap(part -> part.getWorstList().stream())))
                .build();
    }

    private static List<GroupListing> worst(Stream<GroupListing> groups) {
        return groups.filter(group -> group.getHealth().hasWorst())
                .sorted(GroupOrder.of(Order.ORDER_HEALTH))
                .limit(MAX_NAMED)
                .toList();
    }
}
