package io.muster.runtime;

import io.muster.core.GroupEngine;
import io.muster.core.GroupSnapshot;
import io.muster.core.claim.ClaimStatus;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.Claim;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.HistoryEntry;
import io.muster.core.value.ShardTime;
import io.muster.core.value.TimerKey;
import io.muster.runtime.log.AppliedGroups;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.port.Clock;
import io.muster.runtime.query.LeaderSnapshot;
import java.util.List;
import java.util.Optional;

/** Loads a group, builds the decision context and calls the engine. Confined to the shard's thread. */
final class GroupDecider {
    private final ShardParts parts;
    private final GroupEngine engine;
    private final CoordinatorConfig config;
    private final ShardChanges changes;
    private ClaimCheckPacer claimChecks = new ClaimCheckPacer();

    GroupDecider(ShardParts parts, GroupEngine engine, CoordinatorConfig config, ShardChanges changes) {
        this.parts = parts;
        this.engine = engine;
        this.config = config;
        this.changes = changes;
    }

    /** A leadership ends. */
    void end() {
        claimChecks = new ClaimCheckPacer();
    }

    /** Loads the group if it is not in memory. An existing or claimed group gets {@link InternalCommand.Loaded} first. */
    void load(GroupMailbox mailbox) {
        if (mailbox.isLoaded()) {
            return;
        }
        AppliedGroups.StoredGroup stored = parts.ports().groups().load(mailbox.groupId());
        mailbox.load(
                parts.reader().fold(mailbox.groupId(), stored.records()),
                stored.token(),
                parts.reader().leadsSinceMillis(),
                parts.ports().clock().monotonicMillis());
        parts.reader().directory().note(mailbox.group());
        if (parts.timers().isArmed(mailbox.groupId(), TimerKey.RELEASE)) {
            // The timer outlived an eviction. Arming it again would let every reader postpone the group's end.
            mailbox.remember(mailbox.memory().withClaim(mailbox.memory().claim().withReleaseArmed(true)));
        }
        Group group = mailbox.group();
        if (group.exists() || !(group.claim() instanceof Claim.None)) {
            long delayMillis = group.claim() instanceof Claim.Held
                    ? claimChecks.nextDelayMillis(parts.ports().clock().monotonicMillis())
                    : 0;
            mailbox.putBack(List.of(parts.pending(new InternalCommand.Loaded(mailbox.groupId(), delayMillis))));
        }
    }

    /** @throws RuntimeException if there is a defect, or the store cannot be read; nothing is changed then */
    Decision decide(GroupMailbox mailbox, List<PendingCommand> commands) {
        int featureLevel = changes.featureLevel();
        long now = parts.ports().clock().monotonicMillis();
        DecisionContext context =
                context(now, mailbox.memory(), parts.logicalClock().timeOf(commands));
        Decision decision = engine.decide(
                mailbox.group(),
                commands.stream()
                        .map(command -> command.arrival(now < mailbox.deadlineOf(command)))
                        .toList(),
                context,
                historyFor(mailbox, commands));
        requireAgreed(decision, featureLevel);
        parts.logicalClock().decided(decision.memory().connections());
        return decision;
    }

    private DecisionContext context(long nowMillis, LeaderMemory memory, ShardTime time) {
        return new DecisionContext(
                nowMillis,
                parts.ports().clock().wallMillis(),
                parts.topics().createdAtMillis(),
                parts.topics().catalogue(),
                config,
                memory,
                changes.featureLevel(),
                time);
    }

    /** @param history the answer to {@link io.muster.core.message.GroupCommand.History}, which has loaded the group and confirmed the leadership */
    Optional<LeaderSnapshot> snapshot(String groupId, Response history) {
        if (history instanceof Response.Refused refused && refused.error() != GroupError.GROUP_ID_NOT_FOUND) {
            return Optional.empty();
        }
        Optional<GroupMailbox> mailbox = parts.mailboxes().find(groupId).filter(GroupMailbox::isLoaded);
        Clock clock = parts.ports().clock();
        GroupSnapshot snapshot = new GroupSnapshot(
                engine,
                mailbox.map(GroupMailbox::group).orElseGet(() -> parts.reader().read(groupId)),
                context(
                        clock.monotonicMillis(),
                        mailbox.map(GroupMailbox::memory).orElse(LeaderMemory.UNKNOWN),
                        ShardTime.NONE),
                history instanceof Response.GroupHistory found ? found.entries() : List.of());
        return Optional.of(new LeaderSnapshot(
                snapshot,
                mailbox.map(GroupMailbox::claimStatus).orElse(ClaimStatus.NONE),
                parts.timers().lastHeartbeats(groupId),
                parts.timers().dueTimes(groupId),
                clock.wallMillis()));
    }

    /** Rises whenever a part of the context changes that all groups share, except the time. */
    long sharedInputsVersion() {
        return parts.topics().version() + changes.version();
    }

    /** The store is up to date, because nothing of a group is in flight while it is decided on. */
    private List<HistoryEntry> historyFor(GroupMailbox mailbox, List<PendingCommand> commands) {
        for (PendingCommand pending : commands) {
            if (GroupEngine.showsHistory(pending.command())) {
                return parts.ports().groups().history(mailbox.groupId());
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
