package io.muster.server.monitoring;

import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.Rebalance;
import io.muster.wire.AdminGroupCodec;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Turns the latest samples of the groups into series at each scrape. It keeps nothing in between, so a group's series end with the group,
 * and with this node's leadership of its shard.
 */
record GroupMetrics(GroupSelector selector, Supplier<List<GroupListing>> samples) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        List<GroupListing> sampled = samples.get();
        GroupSelector.Selection selection = selector.select(sampled);
        List<GroupListing> groups = selection.groups();
        return new MetricSnapshots(Stream.of(
                        totals(sampled, selection.omitted()),
                        conditions(groups),
                        lags(groups),
                        loads(groups),
                        pools(groups),
                        rebalances(groups))
                .flatMap(List::stream)
                .toList());
    }

    /** These name no group, so they cover all. */
    private static List<MetricSnapshot> totals(List<GroupListing> sampled, int omitted) {
        return List.of(
                gauge(
                        "muster_coordinator_ill_groups",
                        "Groups with this symptom, whether or not monitoring.groups matches them",
                        Stream.of(GroupSymptom.values())
                                .map(symptom -> point(Labels.of("symptom", symptom.label()), (double)
                                        sampled.stream().filter(symptom::isIn).count()))),
                gauge(
                        "muster_coordinator_omitted_groups",
                        "Groups that match monitoring.groups and have no metrics of their own",
                        Stream.of(point(Labels.EMPTY, omitted))));
    }

    private static List<MetricSnapshot> conditions(List<GroupListing> groups) {
        return List.of(
                gauge(
                        "muster_group_state",
                        "1 for the state that the group is in",
                        groups.stream().map(group -> point(stateOf(group), 1))),
                gauge(
                        "muster_group_symptom",
                        "Whether the group has this symptom",
                        groups.stream().flatMap(GroupMetrics::symptomsOf)),
                gauge("muster_group_members", "Members of the group", groups, GroupListing::getMembers),
                gauge(
                        "muster_group_stuck_partitions",
                        "Partitions whose owner has stopped committing or does not give them up, or that have records and no reader",
                        groups,
                        group -> group.getHealth().getStuckPartitions()),
                gauge(
                        "muster_group_sample_timestamp_seconds",
                        "When the group's values were sampled",
                        groups,
                        group -> seconds(group.getHealth().getSampledAtMillis())));
    }

    private static Labels stateOf(GroupListing group) {
        String protocol = group.getType().name().replace("GROUP_TYPE_", "");
        return labelOf(group)
                .add("protocol", protocol.toLowerCase(Locale.ROOT))
                .add("state", group.getState().toLowerCase(Locale.ROOT));
    }

    private static Stream<GaugeDataPointSnapshot> symptomsOf(GroupListing group) {
        return Stream.of(GroupSymptom.values())
                .map(symptom -> point(labelOf(group).add("symptom", symptom.label()), symptom.isIn(group) ? 1 : 0));
    }

    private static List<MetricSnapshot> lags(List<GroupListing> groups) {
        return List.of(
                gauge(
                        "muster_group_lag_records",
                        "Records that wait behind the committed offsets, over all partitions",
                        withCompleteLag(groups, GroupHealth::hasLag),
                        group -> (double) group.getHealth().getLag()),
                gauge(
                        "muster_group_lag_estimated_records",
                        "The part of the lag that is estimated, in partitions without a committed offset",
                        withCompleteLag(groups, GroupHealth::hasLag),
                        group -> (double) group.getHealth().getEstimatedLag()),
                gauge(
                        "muster_group_lag_uncounted_records",
                        "Records that the lag leaves out, in partitions without a committed offset",
                        withCompleteLag(groups, health -> health.hasLag() || health.getUncountedRecords() > 0),
                        group -> (double) group.getHealth().getUncountedRecords()),
                gauge(
                        "muster_group_lag_seconds",
                        "How long the oldest record that is not committed has waited",
                        withCompleteLag(groups, GroupHealth::hasLagMillis),
                        group -> seconds(group.getHealth().getLagMillis())));
    }

    /** A part of the lag would tell an autoscaler that the group has caught up. */
    private static List<GroupListing> withCompleteLag(List<GroupListing> groups, Predicate<GroupHealth> isKnown) {
        return groups.stream()
                .filter(group -> isKnown.test(group.getHealth())
                        && group.getHealth().getLagTrouble().isEmpty())
                .toList();
    }

    private static List<MetricSnapshot> loads(List<GroupListing> all) {
        List<GroupListing> groups = own(all);
        return List.of(
                gauge(
                        "muster_group_members_needed",
                        "Members or stream threads that an autoscaler should run if the group is assigned by load",
                        groups.stream()
                                .filter(group -> group.getHealth().hasMembersNeeded())
                                .toList(),
                        group -> group.getHealth().getMembersNeeded()),
                gauge(
                        "muster_group_capacity_known",
                        "Whether the members needed rest on a measured capacity",
                        groups,
                        group -> group.getHealth().getCapacityKnown() ? 1 : 0),
                counter(
                        "muster_group_load_moves",
                        "Partitions or tasks that were moved for their load",
                        groups,
                        group -> (double) group.getHealth().getLoadMoves()));
    }

    private static List<MetricSnapshot> pools(List<GroupListing> groups) {
        CounterSnapshot.Builder restarts = CounterSnapshot.builder()
                .name("muster_pool_restarts")
                .help("Members of the pool that have left, timed out or been replaced");
        points(groups, pool -> true, pool -> (double) pool.getRestarts())
                .forEach(point -> restarts.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(point.getLabels())
                        .value(point.getValue())
                        .build()));
        return List.of(
                gauge(
                        "muster_pool_members",
                        "Members of the pool",
                        points(groups, pool -> true, AdminWire.PoolHealth::getMembers)),
                gauge(
                        "muster_pool_partitions",
                        "Partitions that the pool's members read",
                        points(groups, pool -> true, AdminWire.PoolHealth::getPartitions)),
                gauge(
                        "muster_pool_lag_records",
                        "Records that wait in the pool's partitions",
                        points(groups, AdminWire.PoolHealth::hasLag, pool -> (double) pool.getLag())),
                gauge(
                        "muster_pool_lag_seconds",
                        "How long the oldest of those records has waited",
                        points(groups, AdminWire.PoolHealth::hasLagMillis, pool -> seconds(pool.getLagMillis()))),
                restarts.build());
    }

    private static Stream<GaugeDataPointSnapshot> points(
            List<GroupListing> groups,
            Predicate<AdminWire.PoolHealth> isKnown,
            ToDoubleFunction<AdminWire.PoolHealth> value) {
        return groups.stream()
                .flatMap(group -> group.getHealth().getPoolsList().stream()
                        .filter(isKnown)
                        .map(pool -> point(labelOf(group).add("pool", pool.getName()), value.applyAsDouble(pool))));
    }

    private static List<GroupListing> own(List<GroupListing> groups) {
        return groups.stream()
                .filter(group -> !AdminGroupCodec.isAtBrokers(group))
                .toList();
    }

    /** The brokers rebalance their own groups, and do not say when. */
    private static List<MetricSnapshot> rebalances(List<GroupListing> all) {
        List<GroupListing> groups = own(all);
        List<GroupListing> repaired =
                groups.stream().filter(group -> group.getHealth().hasRepairs()).toList();
        return List.of(
                counter("muster_group_rebalances", "Rebalances that have ended", groups, group ->
                        (double) group.getHealth().getEndedRebalances()),
                counter(
                        "muster_group_rebalance_seconds",
                        "The sum of the durations of the rebalances that have ended",
                        groups,
                        group -> seconds(group.getHealth().getEndedRebalancesMillis())),
                counter("muster_group_repairs", "Repairs of stalled partitions that have begun", repaired, group ->
                        (double) group.getHealth().getRepairs()),
                counter("muster_group_succeeded_repairs", "Repairs after which the offset advanced", repaired, group ->
                        (double) group.getHealth().getSucceededRepairs()),
                counter("muster_group_failed_repairs", "Repairs in which nothing was left to try", repaired, group ->
                        (double) group.getHealth().getFailedRepairs()),
                gauge(
                        "muster_group_current_rebalance_seconds",
                        "How long the current rebalance has lasted, or 0",
                        groups,
                        group -> secondsUnderWay(group.getHealth().getLastRebalance())));
    }

    private static double secondsUnderWay(Rebalance last) {
        return last.getOutcome() == Rebalance.Outcome.OUTCOME_UNDER_WAY ? seconds(last.getDurationMillis()) : 0;
    }

    private static MetricSnapshot counter(
            String name, String help, List<GroupListing> groups, ToDoubleFunction<GroupListing> value) {
        CounterSnapshot.Builder family = CounterSnapshot.builder().name(name).help(help);
        groups.forEach(group -> family.dataPoint(CounterDataPointSnapshot.builder()
                .labels(labelOf(group))
                .value(value.applyAsDouble(group))
                .build()));
        return family.build();
    }

    private static MetricSnapshot gauge(
            String name, String help, List<GroupListing> groups, ToDoubleFunction<GroupListing> value) {
        return gauge(name, help, groups.stream().map(group -> point(labelOf(group), value.applyAsDouble(group))));
    }

    private static MetricSnapshot gauge(String name, String help, Stream<GaugeDataPointSnapshot> points) {
        GaugeSnapshot.Builder family = GaugeSnapshot.builder().name(name).help(help);
        points.forEach(family::dataPoint);
        return family.build();
    }

    private static GaugeDataPointSnapshot point(Labels labels, double value) {
        return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
    }

    private static Labels labelOf(GroupListing group) {
        return Labels.of("group", group.getGroupId());
    }

    /** A clock that was set back can make a duration negative, which a counter refuses. */
    private static double seconds(long millis) {
        return Math.max(0, millis) / 1_000.0;
    }
}
