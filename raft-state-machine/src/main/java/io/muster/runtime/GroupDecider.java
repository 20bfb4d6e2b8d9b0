package io.muster.runtime;

import io.muster.core.GroupEngine;
import io.muster.core.GroupSnapshot;
import io.muster.core.claim.RoutineCommits;
import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.ShardTime;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.topic.ShardTopics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds the decision context and calls the engine. Confined to the shard's thread. */
record GroupDecider(
        GroupEngine engine,
        CoordinatorConfig config,
        ShardPorts ports,
        ShardTopics topics,
        ShardChanges changes,
        LogicalClock logicalClock) {
    /** @throws RuntimeException if there is a defect, or the store cannot be read; nothing is changed then */
    Decision decide(GroupMailbox mailbox, List<PendingCommand> commands) {
        int featureLevel = changes.featureLevel();
        long now = ports.clock().monotonicMillis();
        DecisionContext context = context(now, mailbox.memory(), logicalClock.timeOf(commands));
        Decision decision = engine.decide(
                mailbox.group(),
                commands.stream()
                        .map(command -> command.arrival(now < mailbox.deadlineOf(command)))
                        .toList(),
                context,
                historyFor(mailbox, commands));
        requireAgreed(decision, featureLevel);
        logicalClock.decided(decision.memory().connections());
        return decision;
    }

    private DecisionContext context(long nowMillis, LeaderMemory memory, ShardTime time) {
        return new DecisionContext(
                nowMillis,
                ports.clock().wallMillis(),
                topics.createdAtMillis(),
                topics.catalogue(),
                config,
                memory,
                changes.featureLevel(),
                time);
    }

    /** @param loaded the group's mailbox; without one the store is read */
    GroupSnapshot snapshot(String groupId, Optional<GroupMailbox> loaded, List<HistoryEntry> history) {
        return snapshotLater(groupId, loaded).apply(history);
    }

    /** The same in two steps. Any thread can take the second, which reads the store. */
    Function<List<HistoryEntry>, GroupSnapshot> snapshotLater(String groupId, Optional<GroupMailbox> loaded) {
        Optional<Group> group = loaded.map(GroupMailbox::group);
        LeaderMemory memory = loaded.map(GroupMailbox::memory).orElse(LeaderMemory.UNKNOWN);
        DecisionContext context = context(ports.clock().monotonicMillis(), memory, ShardTime.NONE);
        return history -> new GroupSnapshot(
                engine, group.orElseGet(() -> ports.groups().load(groupId).replay(groupId, engine)), context, history);
    }

    /** See {@link RoutineCommits#answer}. */
    Optional<RoutineCommits.Result> routine(GroupMailbox mailbox, Command command, long nowMillis) {
        return RoutineCommits.answer(mailbox.group(), mailbox.memory(), command, nowMillis);
    }

    /** The store is up to date, because nothing of a group is in flight while it is decided on. */
    private List<HistoryEntry> historyFor(GroupMailbox mailbox, List<PendingCommand> commands) {
        for (PendingCommand pending : commands) {
            if (GroupEngine.showsHistory(pending.command())) {
                return ports.groups().history(mailbox.groupId());
            }
        }
        return List.of();
    }

    /** Rejects records above the agreed feature level. */
    private static void requireAgreed(Decision decision, int featureLevel) {
        decision.records().forEach(record -> {
            if (FeatureLevel.of(record) > featureLevel) {
                throw new IllegalStateException("feature level " + featureLevel + " has no " + record);
            }
        });
    }
}
