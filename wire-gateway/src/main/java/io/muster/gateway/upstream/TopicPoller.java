package io.muster.gateway.upstream;

import io.muster.gateway.coordinator.TopicLease;
import io.muster.gateway.coordinator.TopicWatcher;
import io.muster.runtime.TopicReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls upstream metadata for the topics leased to this gateway, rotating through the brokers. Reports what has changed; the shard
 * decides how many answers must agree.
 */
public final class TopicPoller implements TopicWatcher, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicPoller.class);
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 250;

    /** Brokers learn of a change one by one, so poll after each of these delays, in milliseconds. */
    private static final long[] LOOKS_MILLIS = {0, 50, 150, 400, 1_000};

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(UpstreamClaimExecutor.threads("topic-poller"));
    private final Map<TopicLease, Watch> watches = new HashMap<>();
    private final BrokerSession session;
    private final BrokerRacks racks = new BrokerRacks();
    private List<Node> brokers;
    private int turn;
    private boolean complained;

    /** The names and the receiver of one lease. */
    private record Watch(Set<String> names, Consumer<TopicReport> report, ReportedTopics reported) {
        void reportChanges(TopicFindings findings) {
            TopicReport due = reported.due(findings.about(names, Set.of()), System.nanoTime());
            if (!due.present().isEmpty() || !due.absent().isEmpty()) {
                report.accept(due);
            }
        }
    }

    /** @param pollIntervalMillis time between two looks at all topics, milliseconds */
    public TopicPoller(UpstreamConfig config, long pollIntervalMillis) {
        this.session = new BrokerSession(config);
        this.brokers = session.bootstrap();
        var unused = thread.scheduleWithFixedDelay(
                guarded(this::pollAll), pollIntervalMillis, pollIntervalMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void watch(TopicLease lease, Set<String> names, Consumer<TopicReport> report) {
        run(
                () -> {
                    Watch before = watches.getOrDefault(lease, new Watch(Set.of(), report, new ReportedTopics()));
                    before.reported().keepOnly(names);
                    watches.put(lease, new Watch(names, report, before.reported()));
                    Set<String> fresh = new TreeSet<>(names);
                    fresh.removeAll(before.names());
                    poll(lease, fresh, Set.of());
                },
                0);
    }

    @Override
    public void look(TopicLease lease, Set<String> names, Set<String> deleted) {
        for (long delay : LOOKS_MILLIS) {
            run(() -> poll(lease, names, deleted), delay);
        }
    }

    @Override
    public void end(TopicLease lease) {
        run(() -> watches.remove(lease), 0);
    }

    @Override
    public void close() {
        thread.shutdown();
        session.interrupt();
        if (UpstreamClaimExecutor.ends(thread)) {
            session.close();
        }
    }

    private void run(Runnable task, long delayMillis) {
        try {
            var unused = thread.schedule(guarded(task), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the topic poller is stopping", e);
        }
    }

    /** A bug in one look must not end the polling. */
    private static Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("a look at upstream topics failed", e);
            }
        };
    }

    private void pollAll() {
        Set<String> names = new TreeSet<>();
        watches.values().forEach(watch -> names.addAll(watch.names()));
        if (names.isEmpty()) {
            return;
        }
        try {
            TopicFindings findings = ask(names);
            watches.values().forEach(watch -> watch.reportChanges(findings));
        } catch (UpstreamException e) {
            complain(e);
        }
    }

    private void poll(TopicLease lease, Collection<String> names, Set<String> deleted) {
        Watch watch = watches.get(lease);
        if (watch == null || names.isEmpty()) {
            return;
        }
        watch.reported().forget(names);
        try {
            watch.report().accept(ask(names).about(names, deleted));
        } catch (UpstreamException e) {
            complain(e);
            run(() -> poll(lease, names, deleted), RETRY_MILLIS);
        }
    }

    private TopicFindings ask(Collection<String> names) throws UpstreamException {
        Node broker = brokers.get(Math.floorMod(turn++, brokers.size()));
        MetadataResponse response;
        try {
            response = (MetadataResponse)
                    session.call(broker, new MetadataRequest.Builder(new ArrayList<>(names), false), TIMEOUT_MILLIS);
        } catch (UpstreamException e) {
            brokers = session.bootstrap();
            throw e;
        }
        if (!response.brokers().isEmpty()) {
            brokers = List.copyOf(response.brokers());
        }
        complained = false;
        return TopicFindings.of(response, racks);
    }

    private void complain(UpstreamException failure) {
        if (!complained) {
            complained = true;
            LOG.atWarn().addKeyValue("reason", failure.getMessage()).log("upstream topics cannot be looked at");
        }
    }
}
