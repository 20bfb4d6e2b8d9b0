package io.muster.runtime;

import io.muster.core.GroupEngine;
import io.muster.core.message.InternalCommand;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.GroupMailboxes;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.StoredGroupReader;
import io.muster.runtime.timer.GroupTimers;
import io.muster.runtime.topic.ShardTopics;
import java.util.concurrent.CompletableFuture;

/** The state shared by the parts of a shard's leader. Confined to the shard's thread, except for the ports and counters. */
record ShardParts(
        ShardPorts ports,
        ShardInbox inbox,
        StoredGroupReader reader,
        GroupMailboxes mailboxes,
        GroupTimers timers,
        ShardTopics topics,
        LogicalClock logicalClock,
        ShardCounters counters) {

    /** @param afterTasks runs after each batch of tasks */
    static ShardParts of(int shard, GroupEngine engine, ShardPorts ports, Runnable afterTasks) {
        ShardCounters counters = new ShardCounters();
        ShardInbox inbox = new ShardInbox(shard, ports.timers(), counters, afterTasks);
        return new ShardParts(
                ports,
                inbox,
                new StoredGroupReader(shard, engine, ports),
                new GroupMailboxes(),
                new GroupTimers(ports.clock(), ports.timers(), inbox::wakeUp),
                new ShardTopics(shard, ports.upstream().topics()),
                new LogicalClock(shard, ports.announcements()::connectionRecorded),
                counters);
    }

    int shard() {
        return inbox.shard();
    }

    /** Puts an internal command into its group's mailbox. */
    void deliver(InternalCommand command) {
        GroupMailbox mailbox = mailboxes.of(command.groupId());
        mailbox.add(pending(command));
        mailboxes.touch(mailbox);
    }

    /** Wraps an internal command, whose answer is ignored. */
    PendingCommand pending(InternalCommand command) {
        long now = ports.clock().monotonicMillis();
        return new PendingCommand(command, now, now, "", new CompletableFuture<>());
    }
}
