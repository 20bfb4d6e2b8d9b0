package io.muster.admin.groups;

import static io.muster.admin.call.CallThreads.await;

import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.UpstreamErrors;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.report.TopicDrift;
import io.muster.core.GroupSnapshot;
import io.muster.core.message.GroupDescription;
import io.muster.core.value.GroupType;
import io.muster.core.value.topology.Topology;
import io.muster.session.BrokerTopicSettings;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Compares a group's internal topics with its topology. The brokers are asked only when an operator asks, and then until the difference is gone.
 *
 * @param brokers empty if this node knows no brokers
 */
public record TopicDriftCalls(Optional<BrokerTopicSettings> brokers, WorkLimit limit, Map<String, Found> drifting) {
    private static final long TIMEOUT_MILLIS = 2_000;
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long KEPT_NANOS = TimeUnit.HOURS.toNanos(1);

    record Found(TopicDrift drift, long atNanos) {}

    public TopicDriftCalls(Optional<BrokerTopicSettings> brokers, WorkLimit limit) {
        this(brokers, limit, new ConcurrentHashMap<>());
    }

    /** What was last found, so that the list of groups agrees with their explanations. Returns at once. */
    public TopicDrift lastOf(GroupSnapshot snapshot) {
        Found last = drifting.get(snapshot.group().id());
        if (last != null && System.nanoTime() - last.atNanos() > FRESH_NANOS) {
            remember(snapshot.group().id(), last.drift());
            var _ = CallThreads.start(() -> of(snapshot));
        }
        return last == null ? TopicDrift.NONE : last.drift();
    }

    private TopicDrift remember(String groupId, TopicDrift drift) {
        drifting.values().removeIf(found -> System.nanoTime() - found.atNanos() > KEPT_NANOS);
        drifting.compute(
                groupId, (id, last) -> drift.differences().isEmpty() ? null : new Found(drift, System.nanoTime()));
        return drift;
    }

    /** Ends before the deadline of the gRPC context, if any, and costs O(members). What the brokers do not say is the result's gap. */
    TopicDrift of(GroupSnapshot snapshot) {
        Optional<Topology> topology =
                snapshot.group().is(GroupType.STREAMS) ? limit.run(() -> topologyOf(snapshot)) : Optional.empty();
        return remember(snapshot.group().id(), topology.map(this::of).orElse(TopicDrift.NONE));
    }

    private static Optional<Topology> topologyOf(GroupSnapshot snapshot) {
        return snapshot.inspect()
                .flatMap(inspection -> inspection.description() instanceof GroupDescription.Streams streams
                        ? Optional.ofNullable(streams.topology())
                        : Optional.empty());
    }

    private TopicDrift of(Topology topology) {
        Map<String, Set<String>> configNames = TopicDrift.configNames(topology);
        if (configNames.isEmpty()) {
            return TopicDrift.NONE;
        }
        if (brokers.isEmpty()) {
            return TopicDrift.unknown("the node that leads the group knows no brokers");
        }
        Map<String, BrokerTopicSettings.Settings> existing;
        try {
            // Half of the caller's time is left for the lag, which is read afterwards.
            existing = await(brokers.get().read(configNames), CallDeadlines.partMillis(2 * TIMEOUT_MILLIS) / 2);
        } catch (RuntimeException e) {
            // A caller that leaves is no reason to forget a drift.
            CallDeadlines.requireNotCancelled();
            return TopicDrift.unknown(UpstreamErrors.messageOf(e));
        }
        return limit.run(() -> TopicDrift.of(topology, existing));
    }
}
