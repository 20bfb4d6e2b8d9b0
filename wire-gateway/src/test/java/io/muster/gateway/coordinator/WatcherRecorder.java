package io.muster.gateway.coordinator;

import io.muster.runtime.port.TopicReport;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Records the topic watches that a gateway is given. */
final class WatcherRecorder implements TopicWatcher {
    final List<Set<String>> names = new CopyOnWriteArrayList<>();
    final List<Set<String>> refreshes = new CopyOnWriteArrayList<>();
    final List<Consumer<TopicReport>> reports = new CopyOnWriteArrayList<>();

    @Override
    public void watch(TopicLease lease, Set<String> watched, Consumer<TopicReport> report) {
        names.add(watched);
        reports.add(report);
    }

    @Override
    public void refresh(TopicLease lease, Set<String> some, Set<String> deleted) {
        refreshes.add(some);
    }

    @Override
    public void end(TopicLease lease) {}
}
