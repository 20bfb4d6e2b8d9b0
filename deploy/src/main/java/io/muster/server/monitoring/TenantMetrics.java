package io.muster.server.monitoring;

import io.muster.runtime.query.TenantUsage;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Publishes the few tenants of each shard that hold or send the most. It keeps nothing between scrapes, so clients cannot add series. */
record TenantMetrics(Supplier<List<List<TenantUsage>>> byShard) implements MultiCollector {
    private static final int TOP = 5;

    @Override
    public MetricSnapshots collect() {
        List<List<TenantUsage>> top =
                byShard.get().stream().map(all -> TenantUsage.top(all, TOP)).toList();
        return new MetricSnapshots(
                gauge("state_bytes", "Heap that the leader charges to the tenant's groups", top, tenant ->
                        (double) tenant.bytes()),
                gauge("groups", "The tenant's groups, empty ones too", top, TenantUsage::groups),
                gauge("members", "Members of the tenant's groups", top, TenantUsage::members),
                gauge(
                        "requests_per_second",
                        "The tenant's heartbeats and checks of commits, over 10 s",
                        top,
                        TenantUsage::requestsPerSecond));
    }

    private static MetricSnapshot gauge(
            String name, String help, List<List<TenantUsage>> top, ToDoubleFunction<TenantUsage> value) {
        GaugeSnapshot.Builder family =
                GaugeSnapshot.builder().name("muster_tenant_" + name).help(help);
        for (int shard = 0; shard < top.size(); shard++) {
            for (TenantUsage tenant : top.get(shard)) {
                family.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(Labels.of("shard", Integer.toString(shard), "tenant", tenant.name()))
                        .value(value.applyAsDouble(tenant))
                        .build());
            }
        }
        return family.build();
    }
}
