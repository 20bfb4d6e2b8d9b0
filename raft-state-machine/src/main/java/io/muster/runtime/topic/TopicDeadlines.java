package io.muster.runtime.topic;

import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.ShardHealth.OverdueTopics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When the next report on each watched topic is due. A gateway looks a new topic up at once and repeats an unchanged one every minute, so
 * any lasting failure of the watch shows here, whatever its cause. Confined to the shard's thread, unless a method says otherwise.
 */
public final class TopicDeadlines {
    public static final long FIRST_REPORT_MILLIS = 30_000;
    public static final long NEXT_REPORT_MILLIS = 120_000;
    private static final long CHECK_MILLIS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(TopicDeadlines.class);

    private final int shard;
    private final Map<String, Long> dueMillis = new HashMap<>();
    private long nextCheckMillis = Long.MIN_VALUE;
    private volatile Optional<OverdueTopics> overdue = Optional.empty();

    TopicDeadlines(int shard) {
        this.shard = shard;
    }

    void change(List<String> added, List<String> dropped, long nowMillis) {
        dropped.forEach(dueMillis::remove);
        Long firstDue = nowMillis + FIRST_REPORT_MILLIS;
        added.forEach(name -> dueMillis.put(name, firstDue));
    }

    void reported(TopicReport report, long nowMillis, long pollIntervalMillis) {
        Long nextDue = nowMillis + NEXT_REPORT_MILLIS + 2 * pollIntervalMillis;
        report.present().forEach(topic -> dueMillis.replace(topic.name(), nextDue));
        report.absent().forEach(name -> dueMillis.replace(name, nextDue));
    }

    /** Checks for overdue topics, unless it has just done so. */
    void check(long nowMillis, TopicInterest interest) {
        if (nowMillis < nextCheckMillis) {
            return;
        }
        nextCheckMillis = nowMillis + CHECK_MILLIS;
        List<String> late = dueMillis.entrySet().stream()
                .filter(topic -> topic.getValue() <= nowMillis)
                .map(Map.Entry::getKey)
                .toList();
        Optional<OverdueTopics> found = late.stream()
                .min(String::compareTo)
                .map(topic -> new OverdueTopics(
                        late.size(),
                        topic,
                        interest.groupsInterestedIn(topic).stream().findFirst().orElse("")));
        if (overdue.isEmpty()) {
            found.ifPresent(this::log);
        }
        overdue = found;
    }

    /** What the last check found. Any thread. */
    public Optional<OverdueTopics> overdue() {
        return overdue;
    }

    private void log(OverdueTopics topics) {
        LOG.atWarn()
                .addKeyValue("shard", shard)
                .addKeyValue("topics", topics.count())
                .addKeyValue("topic", topics.topic())
                .addKeyValue("groupId", topics.groupId())
                .log("no gateway reports on topics that groups need");
    }
}
