package io.muster.admin.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.GroupSnapshot;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.ObservedGroup;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupState;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.MigrationCheck;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Verdict;
import io.muster.runtime.port.BrokerOperations;
import io.muster.runtime.query.LeaderSnapshot;
import io.muster.session.BrokerClassicGroups;
import io.muster.session.BrokerClassicGroups.Description;
import io.muster.session.BrokerClassicGroups.GroupIds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Finds the classic groups whose members use a gateway, and checks whether they could migrate. It asks what the first reading of a
 * real upgrade asks, and changes nothing. Thread-safe.
 *
 * @param brokers empty if this node knows none
 * @param thread takes the work off the threads of gateways and brokers
 */
public record ClassicGroups(
        Optional<BrokerClassicGroups> brokers, BrokerOperations gateways, SampledGroups samples, Executor thread) {
    private static final BrokerOperation.AskGateways QUESTION = new BrokerOperation.AskGateways("", false);

    /** The ids that {@link #find} may find, and others. Never fails. */
    CompletableFuture<GroupIds> candidates() {
        return brokers.map(BrokerClassicGroups::list)
                .orElseGet(() -> completedFuture(new GroupIds(List.of(), List.of())));
    }

    /**
     * Finds a group that the broker has, if one of its members uses a gateway. A group without members counts if a gateway still
     * remembers one or it has been sampled before, because a member that crashes in a loop is rarely there.
     * Fails if the gateways or the broker cannot tell.
     *
     * @param leader the leader's snapshot of a group that Muster does not have
     */
    public CompletableFuture<Optional<GroupDetails>> find(LeaderSnapshot leader) {
        GroupSnapshot absent = leader.snapshot();
        // A gateway of an older level would not understand the question.
        if (brokers.isEmpty() || absent.context().featureLevel() < FeatureLevel.CLASSIC_MEMBERS) {
            return completedFuture(Optional.empty());
        }
        String groupId = absent.group().id();
        CompletableFuture<BrokerOutcome> answer = new CompletableFuture<>();
        gateways.start(groupId, QUESTION, answer::complete);
        return answer.thenCompose(outcome -> {
            ObservedGroup seen =
                    outcome instanceof BrokerOutcome.Observed answered ? answered.group() : ObservedGroup.UNKNOWN;
            if (seen.members().isEmpty() && !isJoining(seen) && !samples.hasClassic(groupId)) {
                return completedFuture(notSeen(seen));
            }
            return brokers.orElseThrow()
                    .describe(groupId)
                    .thenApplyAsync(described -> described.flatMap(group -> details(leader, group, seen)), thread);
        });
    }

    /** Whether a gateway has passed a JoinGroup on and seen no answer. It knows no id of a static member until then. */
    private static boolean isJoining(ObservedGroup seen) {
        return seen.complete() && !seen.conclusive();
    }

    private static Optional<GroupDetails> notSeen(ObservedGroup seen) {
        if (!seen.conclusive()) {
            throw new IllegalStateException("a gateway may have missed its members");
        }
        return Optional.empty();
    }

    private static Optional<GroupDetails> details(LeaderSnapshot leader, Description described, ObservedGroup seen) {
        GroupSnapshot absent = leader.snapshot();
        Set<String> seenIds =
                seen.members().stream().map(ObservedGroup.Member::memberId).collect(Collectors.toSet());
        boolean emptied = described.members().isEmpty();
        if (!emptied
                && !isJoining(seen)
                && described.members().stream().noneMatch(member -> seenIds.contains(member.memberId()))) {
            return notSeen(seen);
        }
        GroupState live =
                described.state() == ClassicConversion.State.STABLE ? GroupState.STABLE : GroupState.RECONCILING;
        return Optional.of(GroupDetails.newBuilder()
                .setGroupId(absent.group().id())
                .setType(AdminWire.GroupType.GROUP_TYPE_CLASSIC)
                .setState((emptied ? GroupState.EMPTY : live).name())
                .setAssignor(described.assignor())
                .setObservedAtMillis(leader.atMillis())
                .setClaim(GroupDetails.Claim.newBuilder()
                        .setState(GroupDetails.Claim.State.STATE_NONE)
                        .setSummary("The brokers coordinate this group; Muster only passes its requests on."))
                .addAllMembers(
                        described.members().stream().map(ClassicGroups::member).toList())
                .setMigration(described.streams() ? ofStreams(absent) : ofConsumers(absent, described, seen))
                .build());
    }

    private static GroupDetails.Member member(ClassicConversion.Listed listed) {
        GroupDetails.Assignment.Builder assignment = GroupDetails.Assignment.newBuilder();
        Optional.ofNullable(listed.assigned())
                .ifPresent(assigned -> assigned.byKey()
                        .forEach((topic, numbers) -> assignment
                                .addPartitionsBuilder()
                                .setTopic(topic)
                                .addAllPartitions(numbers)));
        GroupDetails.Member.Builder member = GroupDetails.Member.newBuilder()
                .setMemberId(listed.memberId())
                .setClientId(listed.client().clientId())
                .setClientHost(listed.client().clientHost())
                .setClassic(true)
                .addAllSubscribedTopicNames(listed.subscription().topics())
                .setCurrent(assignment)
                .setTarget(assignment);
        Optional.ofNullable(listed.instanceId()).ifPresent(member::setInstanceId);
        Optional.ofNullable(listed.subscription().rackId()).ifPresent(member::setRackId);
        return member.build();
    }

    private static MigrationCheck ofStreams(GroupSnapshot absent) {
        return absent.context().featureLevel() < FeatureLevel.WAITING_INSTANCES
                ? check(
                        Verdict.VERDICT_BLOCKED,
                        "It cannot migrate while it runs before the feature level is " + FeatureLevel.WAITING_INSTANCES
                                + ".")
                : check(
                        Verdict.VERDICT_READY,
                        "It can migrate, if its Kafka Streams version has the streams protocol: restart the instances one by one with group.protocol=streams.");
    }

    private static MigrationCheck ofConsumers(GroupSnapshot absent, Description described, ObservedGroup seen) {
        if (described.members().isEmpty()) {
            return check(Verdict.VERDICT_READY, "It has no members, so its clients can start with either protocol.");
        }
        MigrationPolicy policy =
                GroupConfigs.migrationPolicy(absent.group(), absent.context().config());
        if (!policy.allowsUpgrade()) {
            return check(
                    Verdict.VERDICT_BLOCKED,
                    "It cannot migrate while it runs, because its migration policy is " + policy.configValue() + ".");
        }
        int maxSize = absent.context().config().consumer().maxSize();
        BrokerOutcome outcome = ClassicConversion.decide(
                        described.state(),
                        described.members(),
                        new BrokerOperation.ReadMembers(QUESTION, seen, maxSize))
                .outcome();
        if (outcome instanceof BrokerOutcome.OwnedElsewhere refusal) {
            return check(Verdict.VERDICT_BLOCKED, "It cannot migrate while it runs, because " + refusal.detail());
        }
        if (outcome instanceof BrokerOutcome.Unavailable unclear) {
            return check(
                    Verdict.VERDICT_UNKNOWN, "Whether it can migrate is not known, because " + unclear.detail() + ".");
        }
        return check(
                Verdict.VERDICT_READY,
                "It can migrate, if its clients have the consumer protocol: restart them one by one with group.protocol=consumer.");
    }

    private static MigrationCheck check(Verdict verdict, String text) {
        return MigrationCheck.newBuilder().setVerdict(verdict).setText(text).build();
    }
}
