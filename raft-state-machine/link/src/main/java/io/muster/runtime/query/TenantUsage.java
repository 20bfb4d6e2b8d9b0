package io.muster.runtime.query;

import io.muster.runtime.log.TenantLimit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the groups of one principal or address take of one shard.
 *
 * @param limit also has the tenant's name, which is empty for the groups whose tenant is not known
 * @param latestGroupId the group that this leader saw start last, cut short; may be empty
 * @param latestClientId of a member of that group, cut short
 */
public record TenantUsage(
        TenantLimit limit,
        int groups,
        int members,
        long bytes,
        double requestsPerSecond,
        String latestGroupId,
        String latestClientId) {
    public String name() {
        return limit.tenant();
    }

    /** The {@code count} tenants that hold the most, followed by those of the {@code count} that send the most. */
    public static List<TenantUsage> top(List<TenantUsage> all, int count) {
        return Stream.of(
                        Comparator.comparingLong(TenantUsage::bytes),
                        Comparator.comparingDouble(TenantUsage::requestsPerSecond))
                .flatMap(order -> all.stream()
                        .sorted(order.reversed().thenComparing(TenantUsage::name))
                        .limit(count))
                .distinct()
                .toList();
    }
}
