package io.muster.gateway.kafka.api.common;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.claim.MusterMembers;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.permissions.BrokerGroupUse;
import io.muster.gateway.kafka.permissions.GroupAccess;
import io.muster.gateway.message.ErrorMapper;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Groups that Muster does not own but upstream may have. */
public final class BrokerGroupLookup {
    /** This version distinguishes an absent group from one of another type. Older versions know only classic groups. */
    private static final short DESCRIBE_GROUPS = 6;

    private static final Response REJOIN = new Response.Refused(
            GroupError.UNKNOWN_MEMBER_ID,
            "The coordinator does not have the member's group. The member must join again.");

    private BrokerGroupLookup() {}

    /**
     * The refusal for a member of a group that Muster does not know. GROUP_ID_NOT_FOUND ends a client, so it stands only if the broker
     * shows that the group is gone or of another type. Otherwise the sender may be a member of a cluster that has lost its data.
     *
     * @param type of the group that was asked for
     */
    public static CompletableFuture<Response> explainNotFound(
            Response response, String groupId, GroupType type, ClientUpstream upstream) {
        if (!Answers.isNotFound(response)) {
            return CompletableFuture.completedFuture(response);
        }
        return describe(groupId, upstream)
                .thenApply(group ->
                        mayHaveBeenMusters(group) ? REJOIN : exists(group) ? ofAnotherType(groupId, type) : response)
                .exceptionally(unreachable -> REJOIN);
    }

    /** A claim that has expired or was removed leaves an empty classic group of consumers behind. */
    private static boolean mayHaveBeenMusters(DescribedGroup group) {
        return isRetriable(group)
                || (group.groupState().equals(ClassicView.EMPTY)
                        && group.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL))
                || group.members().stream()
                        .map(DescribedGroupMember::groupInstanceId)
                        .anyMatch(id -> MusterMembers.isOurs(id) && !MusterMembers.isPlaceholder(id));
    }

    /**
     * Whether a member of a cluster with this one's name may be in the group.
     *
     * @param orJustLeft whether it may also have left a moment ago
     */
    public static CompletableFuture<Boolean> mayBeClaimed(
            String groupId, boolean orJustLeft, HiddenMembers ours, ClientUpstream upstream) {
        return describe(groupId, upstream)
                .thenApply(group -> ours.areIn(group, version(upstream))
                        || (orJustLeft && group.groupState().equals(ClassicView.EMPTY))
                        || isRetriable(group))
                .exceptionally(unreachable -> true);
    }

    private static boolean isRetriable(DescribedGroup group) {
        return Errors.forCode(group.errorCode()).exception() instanceof RetriableException;
    }

    /**
     * Replaces the coordinator's response for each group that turns out to be the brokers'. Tools then go on to describe it as a classic
     * group. Takes at most one request, for the groups that the permission check has not shown, and goes on without it if that fails.
     *
     * @param responses to describe commands, by group id
     * @param access from the permission check of the same request, for each of these groups
     * @param isOwned whether the gateway knows that a group is Muster's
     */
    public static CompletableFuture<Map<String, Response>> unlessOnBrokers(
            Map<String, Response> responses,
            Map<String, GroupAccess> access,
            Predicate<String> isOwned,
            GroupType type,
            ClientUpstream upstream) {
        Map<String, Response> result = new LinkedHashMap<>(responses);
        List<String> unknown = new ArrayList<>();
        responses.forEach((id, response) -> {
            Set<BrokerGroupUse> theirs = usesOfBrokers(response, isOwned.test(id));
            BrokerGroupUse use = Objects.requireNonNull(access.get(id)).use();
            if (theirs.contains(use)) {
                result.put(id, ofAnotherType(id, type));
            } else if (use == BrokerGroupUse.NOT_SHOWN && !theirs.isEmpty()) {
                unknown.add(id);
            }
        });
        if (unknown.isEmpty() || version(upstream) < DESCRIBE_GROUPS) {
            return CompletableFuture.completedFuture(result);
        }
        return describe(unknown, upstream)
                .exceptionally(unreachable -> List.of())
                .thenApply(groups -> {
                    groups.forEach(group -> result.computeIfPresent(
                            group.groupId(),
                            (id, response) ->
                                    usesOfBrokers(response, isOwned.test(id)).contains(BrokerGroupUse.of(group))
                                            ? ofAnotherType(id, type)
                                            : response));
                    return result;
                });
    }

    /** What shows that a group is the brokers'; empty if the coordinator's response stands in any case. */
    private static Set<BrokerGroupUse> usesOfBrokers(Response response, boolean owned) {
        if (isUnavailable(response) && !owned) {
            return Set.of(BrokerGroupUse.EMPTY, BrokerGroupUse.CLIENTS);
        }
        if (Answers.isNotFound(response)) {
            return Set.of(BrokerGroupUse.EMPTY, BrokerGroupUse.MUSTER, BrokerGroupUse.CLIENTS);
        }
        if (response instanceof GroupDescription description && description.state() == GroupState.EMPTY) {
            // Clients may have started on the brokers since Muster gave up its claim.
            return Set.of(BrokerGroupUse.CLIENTS);
        }
        return Set.of();
    }

    private static boolean isUnavailable(Response response) {
        return response instanceof Response.Refused refused
                && ErrorMapper.errorOf(refused.error()).exception() instanceof RetriableException;
    }

    /** Whether the broker says that it has no such group. It does not tell a client that may not describe the group. */
    public static CompletableFuture<Boolean> isAbsent(String groupId, ClientUpstream upstream) {
        return describe(groupId, upstream)
                .thenApply(group -> group.errorCode() == Errors.GROUP_ID_NOT_FOUND.code() && !exists(group))
                .exceptionally(unreachable -> false);
    }

    /**
     * Why no offset of a group that was just handed back may be deleted yet; NONE if the broker can decide that. It learns the members'
     * topics at the end of their first rebalance. Until then it knows only the placeholder, which subscribes to nothing (ADR 15).
     */
    public static CompletableFuture<Errors> obstacleToDeletion(String groupId, ClientUpstream upstream) {
        return describe(groupId, upstream).thenApply(group -> {
            Errors error = Errors.forCode(group.errorCode());
            if (error != Errors.NONE && error != Errors.GROUP_ID_NOT_FOUND) {
                return error;
            }
            boolean awaitsMembers = group.groupState().endsWith("Rebalance")
                    || group.members().stream()
                            .anyMatch(member -> MusterMembers.isPlaceholder(member.groupInstanceId()));
            return awaitsMembers ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
        });
    }

    private static Response ofAnotherType(String groupId, GroupType type) {
        return new Response.Refused(
                GroupError.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a " + type.kafkaName() + " group.");
    }

    private static CompletableFuture<DescribedGroup> describe(String groupId, ClientUpstream upstream) {
        return describe(List.of(groupId), upstream).thenApply(groups -> groups.get(0));
    }

    private static CompletableFuture<List<DescribedGroup>> describe(List<String> groupIds, ClientUpstream upstream) {
        DescribeGroupsRequestData request = new DescribeGroupsRequestData().setGroups(groupIds);
        return upstream.call(ApiKeys.DESCRIBE_GROUPS, version(upstream), request)
                .thenApply(answer -> ((DescribeGroupsResponseData) answer).groups());
    }

    private static short version(ClientUpstream upstream) {
        return (short) Math.min(DESCRIBE_GROUPS, upstream.maxVersion(ApiKeys.DESCRIBE_GROUPS));
    }

    private static boolean exists(DescribedGroup group) {
        return BrokerGroupUse.of(group) != BrokerGroupUse.NOT_SHOWN;
    }
}
