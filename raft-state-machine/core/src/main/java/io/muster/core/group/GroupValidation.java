package io.muster.core.group;

import static io.muster.core.limit.RefusalCause.Other.NO_SUCH_GROUP;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.message.CurrentAssignment;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.GroupMembers;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates a well-formed heartbeat against a group of any type, in the same order as Kafka. */
public final class GroupValidation {
    private GroupValidation() {}

    public static Optional<Refused> refusal(GroupDraft draft, MemberHeartbeat heartbeat) {
        GroupType type = heartbeat.groupType();
        if (draft.group().is(type)) {
            return heartbeat.joins()
                    ? joinRefusal(draft, heartbeat)
                    : memberRefusal(draft, heartbeat.memberId(), heartbeat.instanceId())
                            .or(() -> epochRefusal(draft.group().typed(), heartbeat));
        }
        if (draft.group().exists() || heartbeat.leaves()) {
            return Optional.of(notOfType(draft, type));
        }
        return heartbeat.joins() ? Optional.empty() : Optional.of(notFound(draft, type));
    }

    /** Finds the sender of a keep-alive whose epoch and client are as recorded. Such a heartbeat is valid and changes no profile. */
    public static <M extends GroupMember> Optional<M> unchangedSender(
            GroupMembers<M> members, MemberHeartbeat heartbeat) {
        if (!heartbeat.isKeepAlive()) {
            return Optional.empty();
        }
        String instanceId = heartbeat.instanceId();
        Optional<M> sender = instanceId == null ? members.find(heartbeat.memberId()) : members.findStatic(instanceId);
        return sender.filter(member -> member.id().equals(heartbeat.memberId())
                && member.epoch() == heartbeat.memberEpoch()
                && !member.isClassic()
                && member.profile().client().equals(heartbeat.client()));
    }

    /** The refusal for a heartbeat whose group does not exist. */
    public static Refused notFound(GroupDraft draft, GroupType type) {
        String kind = Character.toUpperCase(type.kafkaName().charAt(0))
                + type.kafkaName().substring(1);
        return new Refused(
                GroupError.GROUP_ID_NOT_FOUND,
                NO_SUCH_GROUP.withMessage(kind + " group " + draft.group().id() + " not found."));
    }

    public static Refused notFound(GroupDraft draft) {
        return new Refused(
                GroupError.GROUP_ID_NOT_FOUND,
                NO_SUCH_GROUP.withMessage("Group " + draft.group().id() + " not found."));
    }

    /** The refusal for a group that is of another type, or does not exist. */
    public static Refused notOfType(GroupDraft draft, GroupType type) {
        return draft.group().exists()
                ? new Refused(
                        GroupError.GROUP_ID_NOT_FOUND,
                        "Group " + draft.group().id() + " is not a " + type.kafkaName() + " group.")
                : notFound(draft);
    }

    public static Refused unknownMember(GroupDraft draft, String memberId) {
        return new Refused(
                GroupError.UNKNOWN_MEMBER_ID,
                "Member " + memberId + " is not a member of group "
                        + draft.group().id() + ".");
    }

    private static Optional<Refused> joinRefusal(GroupDraft draft, MemberHeartbeat heartbeat) {
        TypedGroup group = draft.group().typed();
        boolean isKnown = group.members()
                .findOrStatic(heartbeat.memberId(), heartbeat.instanceId())
                .isPresent();
        return sizeRefusal(draft, heartbeat.groupType(), isKnown).or(() -> InstanceIds.refusal(draft, heartbeat));
    }

    /** @param isKnown whether the group has the joining member, by its id or its instance id */
    public static Optional<Refused> sizeRefusal(GroupDraft draft, GroupType type, boolean isKnown) {
        TypedGroup group = draft.group().typed();
        int limit = draft.context().config().of(type).maxSize();
        if (isKnown || group.members().size() < limit) {
            return Optional.empty();
        }
        return Optional.of(new Refused(
                GroupError.GROUP_MAX_SIZE_REACHED,
                ServiceLimit.GROUP_MAX_SIZE.withMessage("The " + type.kafkaName()
                        + " group has reached its maximum capacity of " + limit + " members.")));
    }

    /**
     * Refuses a request that would add many topics to a full topic watch, which all groups of a shard share. A few names still pass, so
     * that the client that filled it does not lock out ordinary groups. The error is retriable, because other groups may make room.
     */
    public static Optional<Refused> watchRefusal(GroupDraft draft, Supplier<? extends Collection<String>> topics) {
        if (!draft.context().topics().watchIsFull() && draft.awaitedTopics() <= ClientLimit.WATCHED_TOPICS.max()) {
            return Optional.empty();
        }
        return ClientLimit.TOPICS_ADDED_TO_FULL_WATCH
                .refusal(topics.get().stream()
                        .filter(KnownTopics.of(draft)::isUnknown)
                        .count())
                .map(message -> new Refused(
                        GroupError.COORDINATOR_NOT_AVAILABLE, ServiceLimit.WATCHED_TOPICS.withMessage(message)));
    }

    /** Refuses a sender that is not a member, or no longer the one with its instance id. */
    public static Optional<Refused> memberRefusal(GroupDraft draft, String memberId, @Nullable String instanceId) {
        TypedGroup group = draft.group().typed();
        if (instanceId == null) {
            return group.find(memberId).isPresent() ? Optional.empty() : Optional.of(unknownMember(draft, memberId));
        }
        Optional<GroupMember> owner = group.findStatic(instanceId);
        if (owner.isEmpty()) {
            return Refused.because(GroupError.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is unknown.");
        }
        if (owner.get().id().equals(memberId)) {
            return Optional.empty();
        }
        return Refused.because(
                GroupError.FENCED_INSTANCE_ID,
                "Static member " + memberId + " with instance id " + instanceId + " was fenced by member "
                        + owner.get().id() + ".");
    }

    private static Optional<Refused> epochRefusal(TypedGroup group, MemberHeartbeat heartbeat) {
        GroupMember member = group.find(heartbeat.memberId()).orElseThrow();
        if (heartbeat.leaves() || heartbeat.memberEpoch() == member.epoch()) {
            return Optional.empty();
        }
        boolean isUnstored = group.mayHaveGiven(member, heartbeat.memberEpoch());
        if (heartbeat.memberEpoch() > member.epoch()) {
            return isUnstored ? Optional.empty() : fenced("greater", heartbeat, member.current());
        }
        // The answer with the new epoch may have been lost: then the member owns no more than it was given.
        boolean isValidPreviousEpoch =
                (isUnstored || heartbeat.memberEpoch() == member.current().previousMemberEpoch())
                        && member.ownsOnlyAssigned(heartbeat);
        return isValidPreviousEpoch ? Optional.empty() : fenced("smaller", heartbeat, member.current());
    }

    private static Optional<Refused> fenced(String how, MemberHeartbeat heartbeat, CurrentAssignment current) {
        return Refused.because(
                GroupError.FENCED_MEMBER_EPOCH,
                "The " + heartbeat.groupType().kafkaName() + " group member has a " + how + " member epoch ("
                        + heartbeat.memberEpoch() + ") than the one known by the group coordinator ("
                        + current.memberEpoch() + "). The member must abandon all its partitions and rejoin.");
    }
}
