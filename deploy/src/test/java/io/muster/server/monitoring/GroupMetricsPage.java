package io.muster.server.monitoring;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.muster.core.value.GroupState;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.TenantUsage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Samples that a test sets, and the page of metrics that a node makes of them. */
public final class GroupMetricsPage {
    private final Map<String, GroupListing.Builder> groups = new ConcurrentSkipListMap<>();
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    public GroupMetricsPage(String pattern, int maxGroups) {
        registry.getPrometheusRegistry().register(new GroupMetrics(new GroupSelector(pattern, maxGroups), this::list));
    }

    /** A page that has every metric of a group, with every protocol and state. */
    public static String pageOfEveryKind() {
        GroupMetricsPage groups = new GroupMetricsPage(".*", 100);
        Stream.of(GroupState.values())
                .filter(state -> state != GroupState.DEAD)
                .forEach(state -> groups.add(state.name())
                        .setType(GroupType.GROUP_TYPE_STREAMS)
                        .setState(state.name()));
        groups.add("classic").setType(GroupType.GROUP_TYPE_CLASSIC);
        groups.add("orders")
                .getHealthBuilder()
                .setMembersNeeded(2)
                .setRepairs(0)
                .addPoolsBuilder()
                .setName("canary")
                .setLag(0)
                .setLagMillis(0);
        groups.addTenants(1);
        return groups.page();
    }

    /** Adds a stable consumer group with two members and no lag, which the caller may change at any time. */
    public GroupListing.Builder add(String groupId) {
        GroupListing.Builder group = GroupListing.newBuilder()
                .setGroupId(groupId)
                .setType(GroupType.GROUP_TYPE_CONSUMER)
                .setState("STABLE")
                .setMembers(2)
                .setHealth(GroupHealth.newBuilder().setLag(0).setLagMillis(0));
        groups.put(groupId, group);
        return group;
    }

    /** The later a tenant comes, the more it holds and the less it sends. */
    void addTenants(int count) {
        List<TenantUsage> tenants = IntStream.range(0, count)
                .mapToObj(i -> new TenantUsage(TenantLimit.unlimited("User:" + i), 1, 2, i, count - i, "", ""))
                .toList();
        registry.getPrometheusRegistry().register(new TenantMetrics(() -> List.of(tenants)));
    }

    public GroupHealth.Builder healthOf(String groupId) {
        return groups.get(groupId).getHealthBuilder();
    }

    void remove(String groupId) {
        groups.remove(groupId);
    }

    public String page() {
        return registry.scrape();
    }

    /** The page's lines without its comments. */
    public List<String> series() {
        return page().lines().filter(line -> !line.startsWith("#")).toList();
    }

    private List<GroupListing> list() {
        return groups.values().stream().map(GroupListing.Builder::build).toList();
    }
}
