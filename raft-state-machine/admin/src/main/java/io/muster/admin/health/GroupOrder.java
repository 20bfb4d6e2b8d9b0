package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest.Order;
import java.util.Comparator;
import java.util.function.ToLongFunction;

/** The sort orders of a list of groups. Ties are broken by group id, so that a page can resume after the last group of the previous page. */
public final class GroupOrder {
    private static final long NO_VALUE = -1;
    private static final Comparator<GroupListing> BY_ID = Comparator.comparing(GroupListing::getGroupId);
    private static final Comparator<GroupListing> BY_LAG =
            largestFirst(health -> health.hasLag() ? health.getLag() : NO_VALUE);
    private static final Comparator<GroupListing> BY_LAG_TIME = largestFirst(
                    health -> health.hasLagMillis() ? health.getLagMillis() : NO_VALUE)
            .thenComparing(BY_LAG);

    private GroupOrder() {}

    public static Comparator<GroupListing> of(Order order) {
        Comparator<GroupListing> first = switch (order) {
            case ORDER_UNSPECIFIED, UNRECOGNIZED -> BY_ID;
            case ORDER_HEALTH ->
                largestFirst(health -> health.getWorst().getSeverityValue()).thenComparing(BY_LAG_TIME);
            case ORDER_LAG -> BY_LAG;
            case ORDER_LAG_TIME -> BY_LAG_TIME;
            case ORDER_LAST_REBALANCE ->
                largestFirst(health -> health.getLastRebalance().getStartedAtMillis());
            case ORDER_MEMBERS ->
                Comparator.comparingInt(GroupListing::getMembers).reversed();
        };
        return first.thenComparing(BY_ID);
    }

    /** Returns a copy of the listing with only the fields that some order compares. */
    public static GroupListing keyOf(GroupListing group) {
        GroupHealth health = group.getHealth();
        GroupListing.Builder key =
                GroupListing.newBuilder().setGroupId(group.getGroupId()).setMembers(group.getMembers());
        GroupHealth.Builder values = key.getHealthBuilder();
        values.getWorstBuilder().setSeverityValue(health.getWorst().getSeverityValue());
        values.getLastRebalanceBuilder()
                .setStartedAtMillis(health.getLastRebalance().getStartedAtMillis());
        if (health.hasLag()) {
            values.setLag(health.getLag());
        }
        if (health.hasLagMillis()) {
            values.setLagMillis(health.getLagMillis());
        }
        return key.build();
    }

    private static Comparator<GroupListing> largestFirst(ToLongFunction<GroupHealth> value) {
        return Comparator.comparingLong((GroupListing group) -> value.applyAsLong(group.getHealth()))
                .reversed();
    }
}
