package io.muster.gateway.broker.claim;

import io.muster.core.collection.Partitions;
import io.muster.core.consumer.MemberLimits;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.ObservedGroup;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.ClassicGroup;
import io.muster.core.value.ClassicProfile;
import io.muster.core.value.ClassicSubscription;
import io.muster.core.value.ClientInfo;
import io.muster.gateway.kafka.MusterMembers;
import io.muster.gateway.kafka.message.EmbeddedProtocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * Joins a broker's description of a classic group with what the gateways have seen of it, or says why it cannot be
 * upgraded (ADR 15).
 */
final class ClassicConversion {
    private static final String STABLE = "Stable";
    private static final String AWAITING_SYNC = "CompletingRebalance";

    /** The Java consumer's default, for a member whose JoinGroup no live gateway has seen. Its next one corrects this. */
    private static final int REBALANCE_TIMEOUT_MILLIS = 300_000;

    private static final String MALFORMED = "the embedded consumer protocol is malformed.";
    private static final String CUSTOM_ASSIGNOR =
            "an unsupported custom assignor is in use. Please refer to the documentation or"
                    + " switch to a default assignor before re-attempting the upgrade.";

    private final DescribedGroup group;
    private final ClaimOperation.ReadMembers asked;
    private final Map<String, ObservedGroup.Member> observed = new HashMap<>();

    ClassicConversion(DescribedGroup group, ClaimOperation.ReadMembers asked) {
        this.group = group;
        this.asked = asked;
        asked.observed().members().forEach(member -> observed.put(member.memberId(), member));
    }

    /** {@link ClaimOutcome.Convertible}, {@link ClaimOutcome.OwnedElsewhere}, or {@link ClaimOutcome.Unavailable} if it may change soon. */
    ClaimOutcome outcome() {
        if (group.errorCode() != Errors.NONE.code()) {
            return ClaimCalls.unavailable(group.groupId(), Errors.forCode(group.errorCode()));
        }
        if (group.members().isEmpty() || !group.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)) {
            return new ClaimOutcome.Unavailable("the classic members have just left");
        }
        if (group.members().stream().anyMatch(member -> MusterMembers.isPlaceholder(member.groupInstanceId()))) {
            return new ClaimOutcome.Unavailable("the classic members have just returned to the brokers");
        }
        if (group.members().size() > asked.maxSize()) {
            return refusal("the group size exceeds the consumer group maximum size.");
        }
        List<DescribedGroupMember> unseen = group.members().stream()
                .filter(member -> !observed.containsKey(member.memberId()))
                .toList();
        if (!unseen.isEmpty()) {
            return ofUnseenMembers(unseen);
        }
        if (group.groupState().equals(AWAITING_SYNC) && group.members().size() > 1) {
            // A broker never answers the waiting SyncGroup of a member that it removes.
            return new ClaimOutcome.Unavailable("the classic members wait for their leader's assignment");
        }
        return group.groupState().equals(STABLE) ? ofStableGroup() : ofRebalancingGroup();
    }

    /** The ids that the broker has handed out and does not list yet. It would wait for their joins before it answers the claim's. */
    List<MemberKey> pendingMembers() {
        Set<String> listed =
                group.members().stream().map(DescribedGroupMember::memberId).collect(Collectors.toSet());
        return asked.observed().members().stream()
                .filter(member -> member.generation() < 0 && !listed.contains(member.memberId()))
                .map(member -> new MemberKey(member.memberId(), ""))
                .toList();
    }

    private ClaimOutcome ofUnseenMembers(List<DescribedGroupMember> unseen) {
        String who = HistoryMessages.abbreviated(unseen.stream()
                .map(member -> member.memberId() + " (client " + member.clientId() + " at " + member.clientHost() + ")")
                .toList());
        return asked.observed().conclusive()
                ? refusal("these members do not use a gateway of Muster: " + who + ".")
                : new ClaimOutcome.Unavailable("no gateway has seen these classic members yet: " + who);
    }

    private ClaimOutcome ofStableGroup() {
        List<ClassicGroup.Member> members = new ArrayList<>();
        for (DescribedGroupMember member : group.members()) {
            Optional<EmbeddedProtocol.Assignment> assignment = EmbeddedProtocol.assignment(member.memberAssignment());
            ClassicSubscription subscription = describedSubscription(member);
            if (assignment.filter(EmbeddedProtocol.Assignment::hasUserData).isPresent()) {
                return refusal(CUSTOM_ASSIGNOR);
            }
            if (assignment.isEmpty() || subscription.profile().version() < 0) {
                return refusal(MALFORMED);
            }
            members.add(converted(member, subscription, assignment.get().partitions()));
        }
        return convertible(members);
    }

    private ClassicSubscription describedSubscription(DescribedGroupMember member) {
        ClassicSubscription seen = seen(member).subscription();
        return seen == null
                ? EmbeddedProtocol.subscription(
                        member.memberMetadata(),
                        new ClassicProfile(0, List.of(group.protocolData()), -1),
                        REBALANCE_TIMEOUT_MILLIS)
                : EmbeddedProtocol.subscription(member.memberMetadata(), seen.profile(), seen.rebalanceTimeoutMillis());
    }

    /**
     * A member that has not been sent its new assignment has what it kept while it joined. Only the gateways know this, so what they
     * have seen must be the latest: an older assignment may name partitions that another member reads by now.
     */
    private ClaimOutcome ofRebalancingGroup() {
        int generation = generation();
        if (generation < 0) {
            // The broker counts on from the group's earlier lives, so the claim's generation could not be validated.
            return new ClaimOutcome.Unavailable("the classic group is in its first rebalance");
        }
        List<ClassicGroup.Member> members = new ArrayList<>();
        for (DescribedGroupMember member : group.members()) {
            ObservedGroup.Member seen = seen(member);
            ClassicSubscription subscription = seen.subscription();
            if (seen.hasUserData()) {
                return refusal(CUSTOM_ASSIGNOR);
            }
            boolean isOutdated =
                    !asked.observed().complete() || (seen.generation() >= 0 && seen.generation() < generation);
            if (subscription == null || isOutdated) {
                return new ClaimOutcome.Unavailable("the classic group is rebalancing");
            }
            if (subscription.profile().version() < 0) {
                return refusal(MALFORMED);
            }
            members.add(
                    converted(member, subscription, Objects.requireNonNullElse(seen.assigned(), subscription.owned())));
        }
        return convertible(members);
    }

    /** The newest generation in which a member was seen; -1 if there is none. */
    private int generation() {
        return group.members().stream()
                .mapToInt(member -> seen(member).generation())
                .reduce(-1, Math::max);
    }

    private ClaimOutcome convertible(List<ClassicGroup.Member> members) {
        members.sort(Comparator.comparing(ClassicGroup.Member::memberId));
        ClassicGroup converted =
                new ClassicGroup(Math.max(1, generation()), !group.groupState().equals(STABLE), members);
        return converted.storedBytesAtMost() > MessageSizeLimits.DEFAULT.entryBytes()
                ? refusal("its subscriptions and assignments are too large to be taken over at once.")
                : MemberLimits.refusal(converted)
                        .map(why -> refusal("it is past a limit. " + why))
                        .orElseGet(() -> new ClaimOutcome.Convertible(converted));
    }

    private ObservedGroup.Member seen(DescribedGroupMember member) {
        return Objects.requireNonNull(observed.get(member.memberId()));
    }

    private static ClassicGroup.Member converted(
            DescribedGroupMember member, ClassicSubscription subscription, Partitions<String> assigned) {
        return new ClassicGroup.Member(
                member.memberId(),
                member.groupInstanceId(),
                new ClientInfo(member.clientId(), member.clientHost()),
                subscription,
                assigned);
    }

    private static ClaimOutcome refusal(String reason) {
        return new ClaimOutcome.OwnedElsewhere(ClaimOutcome.Occupants.UNCONVERTIBLE_CONSUMERS, reason);
    }
}
