package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.GroupValidation;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Response.Refused;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.core.value.topic.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates requests of the classic protocol against a group that exists, in the same order as Kafka. */
record ClassicValidation(GroupDraft draft) {
    Optional<Refused> refusal(ClassicCommand command) {
        return switch (command) {
            case ClassicCommand.Heartbeat heartbeat ->
                classicMemberRefusal(heartbeat).or(() -> generationRefusal(heartbeat, heartbeat.generation()));
            case ClassicCommand.Join join -> joinRefusal(join);
            case ClassicCommand.Sync sync ->
                classicMemberRefusal(sync)
                        .or(() -> generationRefusal(sync, sync.generation()))
                        .or(() -> protocolRefusal(sync));
        };
    }

    private Optional<Refused> joinRefusal(ClassicCommand.Join join) {
        if (Downgrade.isUnderWay(draft)) {
            return join.isNew() ? Optional.empty() : classicMemberRefusal(join).or(() -> oldPositionsRefusal(join));
        }
        return groupRefusal()
                .or(() -> GroupValidation.sizeRefusal(draft, GroupType.CONSUMER, isKnown(join)))
                .or(() -> protocolRefusal(join))
                .or(() -> identityRefusal(join))
                .or(() -> oldPositionsRefusal(join));
    }

    private Optional<Refused> groupRefusal() {
        if (!(draft.group().typed() instanceof ConsumerGroup)) {
            return inconsistent("Group " + draft.group().id() + " is not a consumer group.");
        }
        return GroupConfigs.migrationPolicy(draft.group(), draft.context().config()) == MigrationPolicy.DISABLED
                        && !AdoptionPhase.of(draft).isEnabled()
                ? inconsistent("Cannot join the consumer group " + draft.group().id()
                        + " with the classic protocol because the group migration is disabled.")
                : Optional.empty();
    }

    private boolean isKnown(ClassicCommand.Join join) {
        TypedGroup group = draft.group().typed();
        return group.find(join.memberId()).isPresent()
                || Optional.ofNullable(join.sender().instanceId())
                        .flatMap(group::findStatic)
                        .isPresent();
    }

    /** Muster runs none of the members' assignors, so an adopted group may roll from one that it knows to another. */
    private Optional<Refused> protocolRefusal(ClassicCommand.Join join) {
        List<String> protocols = join.subscription().profile().protocols();
        ConsumerGroup group = ConsumerGroup.of(draft);
        boolean mayDiffer = (AdoptionPhase.of(draft).isHeld() || !group.hasCommonProtocol())
                && !protocols.isEmpty()
                && ClassicProfile.unknownAmong(protocols).isEmpty();
        boolean supported = join.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                && (mayDiffer || group.members().classic().allSupportOneOf(protocols));
        return supported
                ? Optional.empty()
                : inconsistent("Member " + join.memberId() + "'s protocols are not supported.");
    }

    private Optional<Refused> identityRefusal(ClassicCommand.Join join) {
        String instanceId = join.sender().instanceId();
        // A new member that names partitions would be taken for a former one at its second join.
        if (instanceId == null
                && join.isNew()
                && join.learnsId()
                && join.subscription().owned().isEmpty()) {
            return Optional.of(new Refused(GroupError.MEMBER_ID_REQUIRED, "The member must join with its id."));
        }
        Optional<Refused> refusal = instanceId == null || join.isNew()
                ? Optional.empty()
                : GroupValidation.memberRefusal(draft, join.memberId(), instanceId);
        return refusal.isEmpty() && join.subscription().profile().version() < 0
                ? inconsistent("The embedded subscription of member " + join.memberId() + " is malformed.")
                : refusal;
    }

    /**
     * Stricter than Kafka, which takes in a member that has lost partitions without noticing. It would go on from its old positions, and
     * commit them over those of the partitions' later owners. This answer makes it drop its partitions first.
     */
    private Optional<Refused> oldPositionsRefusal(ClassicCommand.Join join) {
        Partitions<String> owned = join.subscription().owned();
        if (join.isNew() || owned.isEmpty()) {
            return Optional.empty();
        }
        return !isKnown(join) || (join.sender().instanceId() != null && hasLostAny(member(join), owned))
                ? Optional.of(GroupValidation.unknownMember(draft, join.memberId()))
                : Optional.empty();
    }

    /**
     * A broker keeps a static member through a rebalance that it misses, and may give its partitions away. Names prove nothing while the
     * member holds a deleted topic, because a new one may have the same name.
     */
    private boolean hasLostAny(ConsumerMember member, Partitions<String> owned) {
        Map<String, TopicInfo> topics = draft.group().topicBasis();
        return NamedPartitions.topicNames(draft)
                        .keySet()
                        .containsAll(member.held().byKey().keySet())
                && !owned.filter((name, partition) -> topics.containsKey(name)
                                && !member.holds(topics.get(name).id(), partition))
                        .isEmpty();
    }

    private Optional<Refused> classicMemberRefusal(ClassicCommand command) {
        Optional<Refused> refusal = draft.group().typed() instanceof ConsumerGroup
                ? GroupValidation.memberRefusal(
                        draft, command.memberId(), command.sender().instanceId())
                : Optional.of(GroupValidation.unknownMember(draft, command.memberId()));
        if (refusal.isPresent() || member(command).isClassic()) {
            return refusal;
        }
        return Optional.of(new Refused(
                GroupError.UNKNOWN_MEMBER_ID, "Member " + command.memberId() + " does not use the classic protocol."));
    }

    private Optional<Refused> generationRefusal(ClassicCommand command, int generation) {
        int epoch = member(command).epoch();
        return generation == epoch
                ? Optional.empty()
                : Optional.of(new Refused(
                        GroupError.ILLEGAL_GENERATION,
                        "The request generation id " + generation + " is not equal to the member epoch " + epoch
                                + " of member " + command.memberId() + "."));
    }

    private Optional<Refused> protocolRefusal(ClassicCommand.Sync sync) {
        String joinedWith = member(sync).classic().protocols().get(0);
        boolean fits = (sync.protocolType() == null || sync.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL))
                && (sync.protocolName() == null || sync.protocolName().equals(joinedWith));
        return fits
                ? Optional.empty()
                : inconsistent("Member " + sync.memberId() + " has joined with the protocol " + joinedWith + ".");
    }

    private ConsumerMember member(ClassicCommand command) {
        return ConsumerGroup.of(draft).members().find(command.memberId()).orElseThrow();
    }

    private static Optional<Refused> inconsistent(String message) {
        return Optional.of(new Refused(GroupError.INCONSISTENT_GROUP_PROTOCOL, message));
    }
}
