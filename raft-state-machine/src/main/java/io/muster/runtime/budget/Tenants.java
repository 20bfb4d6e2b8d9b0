package io.muster.runtime.budget;

import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.TenantUsage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tenants of one leadership that have a group or a limit. The one with the empty name has the groups whose tenant is not known.
 * Confined to the shard's thread, except for {@link #usage}.
 */
final class Tenants {
    private final Map<String, Tenant> byName = new ConcurrentHashMap<>();

    /** Without the one that has no name. */
    private final NavigableSet<Tenant> bySize =
            new TreeSet<>(Comparator.comparingLong(Tenant::bytes).thenComparing(Tenant::name));

    Optional<Tenant> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The caller must {@link #add} a group to it. */
    Tenant of(String name) {
        return byName.computeIfAbsent(name, Tenant::new);
    }

    /** Costs O(log tenants). */
    void add(Tenant tenant, int groups, int members, long bytes) {
        if (groups == 0 && members == 0 && bytes == 0) {
            return;
        }
        bySize.remove(tenant);
        tenant.add(groups, members, bytes);
        if (tenant.isUnused()) {
            byName.remove(tenant.name());
        } else if (!tenant.name().isEmpty()) {
            bySize.add(tenant);
        }
    }

    long bytesOf(String name) {
        return find(name).map(Tenant::bytes).orElse(0L);
    }

    /** Whether another tenant holds more than this one would after the growth. */
    boolean isSmaller(String name, long growth) {
        return !name.isEmpty()
                && !bySize.isEmpty()
                && bytesOf(name) + growth < bySize.last().bytes();
    }

    /** Replaces all limits. */
    void setLimits(List<TenantLimit> limits) {
        byName.values().forEach(tenant -> tenant.setLimit(TenantLimit.unlimited(tenant.name())));
        limits.forEach(limit -> of(limit.tenant()).setLimit(limit));
        bySize.removeIf(Tenant::isUnused);
        byName.values().removeIf(Tenant::isUnused);
    }

    List<TenantUsage> usage(long nowMillis) {
        return byName.values().stream().map(tenant -> tenant.usage(nowMillis)).toList();
    }
}
