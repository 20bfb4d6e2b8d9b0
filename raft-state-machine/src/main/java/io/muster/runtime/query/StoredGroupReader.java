package io.muster.runtime.query;

import io.muster.core.GroupEngine;
import io.muster.core.message.GroupRecord;
import io.muster.core.state.Group;
import io.muster.runtime.log.AppliedGroups;
import io.muster.runtime.port.Clock;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.port.TimerService;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads applied groups. Full scans run in the background, so they do not delay heartbeats. */
public final class StoredGroupReader {
    private static final Logger LOG = LoggerFactory.getLogger(StoredGroupReader.class);

    private final int shard;
    private final GroupEngine engine;
    private final AppliedGroups groups;
    private final TimerService service;
    private final Clock clock;
    private volatile GroupDirectory directory;
    private long leadsSinceMillis;

    public StoredGroupReader(int shard, GroupEngine engine, ShardPorts ports) {
        this.shard = shard;
        this.engine = engine;
        this.groups = ports.groups();
        this.service = ports.timers();
        this.clock = ports.clock();
        this.directory = new GroupDirectory(groups, this::read);
    }

    /** A leadership begins. */
    public void begin() {
        leadsSinceMillis = clock.monotonicMillis();
    }

    /** A leadership ends. Scans that still run keep its directory to themselves. */
    public void end() {
        directory = new GroupDirectory(groups, this::read);
    }

    /** The directory of the current leadership. */
    public GroupDirectory directory() {
        return directory;
    }

    public long leadsSinceMillis() {
        return leadsSinceMillis;
    }

    /** Reads a group from the store. */
    public Group read(String groupId) {
        return fold(groupId, groups.load(groupId).records());
    }

    public Group fold(String groupId, List<GroupRecord> records) {
        Group group = Group.absent(groupId);
        for (GroupRecord record : records) {
            group = engine.evolve(group, record);
        }
        return group;
    }

    /** Gives the ids of all groups that exist to {@code then}, or calls {@code failed}, on some other thread. */
    public void readIds(Consumer<SortedSet<String>> then, Runnable failed) {
        GroupDirectory current = directory;
        service.executeInBackground(() -> {
            SortedSet<String> ids;
            try {
                ids = current.scan();
            } catch (RuntimeException | StackOverflowError e) {
                LOG.atWarn().addKeyValue("shard", shard).setCause(e).log("the shard's groups cannot be read");
                failed.run();
                return;
            }
            then.accept(ids);
        });
    }

    /**
     * What a sweep over groups that do not exist found.
     *
     * @param claimed those that a claim is recorded for
     * @param outlived those whose history has passed its retention
     */
    public record Remnants(List<String> claimed, List<String> outlived) {}

    /**
     * Gives what is left of groups that do not exist to {@code then}, or calls {@code failed}, on some other thread.
     *
     * @param outlivedAtMillis histories that end at or before this time have expired; milliseconds since 1970
     * @param max the maximum number of expired histories to return
     */
    public void readRemnants(long outlivedAtMillis, int max, Consumer<Remnants> then, Runnable failed) {
        service.executeInBackground(() -> {
            Remnants found = new Remnants(new ArrayList<>(), new ArrayList<>());
            try {
                groups.forEachRemnant(remnant -> {
                    if (remnant.claimed()) {
                        found.claimed().add(remnant.groupId());
                    } else if (found.outlived().size() < max
                            && remnant.historyEndsAtMillis().orElse(Long.MAX_VALUE) <= outlivedAtMillis) {
                        found.outlived().add(remnant.groupId());
                    }
                });
            } catch (RuntimeException | StackOverflowError e) {
                LOG.atWarn().addKeyValue("shard", shard).setCause(e).log("what is left of groups cannot be read");
                failed.run();
                return;
            }
            then.accept(found);
        });
    }

    /** Gives a summary of every selected group to {@code then}, or calls {@code failed}, on some other thread. */
    public void summarize(GroupSelection selection, Consumer<List<GroupSummary>> then, Consumer<Throwable> failed) {
        GroupDirectory current = directory;
        service.executeInBackground(() -> {
            List<GroupSummary> summaries;
            try {
                summaries = current.list(selection);
            } catch (RuntimeException | StackOverflowError e) {
                LOG.atWarn().addKeyValue("shard", shard).setCause(e).log("the shard's groups cannot be listed");
                failed.accept(e);
                return;
            }
            then.accept(summaries);
        });
    }
}
