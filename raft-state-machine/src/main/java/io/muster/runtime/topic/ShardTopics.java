package io.muster.runtime.topic;

import io.muster.core.collection.NameSet;
import io.muster.core.limit.ClientLimit;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.port.TopicWatch;
import io.muster.runtime.query.ShardHealth;
import io.muster.support.ThreadOwner;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The shard's topic catalogue and each group's interest in it. Confined to the shard's thread. */
public final class ShardTopics {
    private final TopicRegistry registry = new TopicRegistry();
    private final TopicInterest interest = new TopicInterest();
    private final ThreadOwner owner = new ThreadOwner();
    private final TopicWatch watch;
    private final TopicDeadlines deadlines;

    private NameSet watched = NameSet.EMPTY;
    private boolean interestChanged;
    private long createdAtMillis;

    public ShardTopics(int shard, TopicWatch watch, long createdAtMillis) {
        this.createdAtMillis = createdAtMillis;
        this.watch = watch;
        this.deadlines = new TopicDeadlines(shard);
    }

    /** Any thread. */
    public Optional<ShardHealth.OverdueTopics> overdue() {
        return deadlines.overdue();
    }

    public TopicCatalogue catalogue() {
        return registry.catalogue();
    }

    /** A gateway saw topics being created. */
    public void created(long nowMillis) {
        createdAtMillis = nowMillis;
    }

    /** When a gateway last saw topics being created, monotonic milliseconds; {@link LeaderMemory#NEVER} if none did. */
    public long createdAtMillis() {
        return createdAtMillis;
    }

    /** Applies a report; returns the groups whose topics changed. */
    public SortedSet<String> apply(TopicReport report, long nowMillis, long pollIntervalMillis) {
        assert owner.isCurrent();
        SortedSet<String> groupIds = new TreeSet<>();
        SortedSet<String> changed = registry.apply(report, nowMillis);
        deadlines.reported(report, nowMillis, pollIntervalMillis);
        changed.forEach(name -> groupIds.addAll(interest.groupsInterestedIn(name)));
        // A late report may name topics that are no longer watched.
        registry.forget(changed.stream().filter(name -> !watched.contains(name)).toList());
        return groupIds;
    }

    public void noteInterest(GroupMailbox mailbox) {
        onInterest(interest.set(mailbox.groupId(), mailbox.interest()));
    }

    /** Keeps the group's interest while its decision is in flight. It is recomputed afterwards. */
    public void keepInterest(GroupMailbox mailbox) {
        onInterest(interest.add(mailbox.groupId(), mailbox.interest()));
    }

    private void onInterest(boolean changed) {
        assert owner.isCurrent();
        interestChanged |= changed;
        registry.setWatchFull(interest.topics().size() > ClientLimit.WATCHED_TOPICS.max());
    }

    /** Sends the needed topics to the watch if they changed, and checks that it reports on them. */
    public void publish(long nowMillis) {
        if (interestChanged) {
            interestChanged = false;
            List<String> dropped = watched.notIn(interest.topics());
            registry.forget(dropped);
            deadlines.change(interest.topics().notIn(watched), dropped, nowMillis);
            watched = interest.topics();
            watch.watch(watched);
        }
        deadlines.check(nowMillis, interest);
    }
}
