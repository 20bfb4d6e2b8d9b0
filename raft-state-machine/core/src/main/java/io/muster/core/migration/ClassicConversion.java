package io.muster.core.migration;

import static io.muster.core.group.HeartbeatValidation.longStrings;
import static io.muster.core.group.HeartbeatValidation.past;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.claim.MusterMembers;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Joins a broker's description of a classic group with what the gateways have seen of it, or says why it cannot be
 * upgraded (ADR 15).
 */
public final class ClassicConversion {

    /** The Java consumer's default, for a member whose JoinGroup no live gateway has seen. It is asked for another. */
    public static final int DEFAULT_REBALANCE_TIMEOUT_MILLIS = 300_000;

    private static final String MALFORMED = "the embedded consumer protocol is malformed.";
    private static final String CUSTOM_ASSIGNOR =
            "an unsupported custom assignor is in use. Please refer to the documentation or"
                    + " switch to a default assignor before re-attempting the upgrade.";

    /** The classic group's state at the broker. */
    public enum State {
        EMPTY,
        STABLE,
        PREPARING_REBALANCE,
        COMPLETING_REBALANCE
    }

    /**
     * A consumer as the broker describes it. Only a stable group shows subscriptions and assignments, and none shows timeouts.
     *
     * @param assigned null if the assignment is malformed
     * @param hasUserData whether the assignment has data of a custom assignor
     */
    public record Listed(
            String memberId,
            @Nullable String instanceId,
            ClientInfo client,
            ClassicSubscription subscription,
            @Nullable Partitions<String> assigned,
            boolean hasUserData) {}

    /**
     * @param outcome {@link BrokerOutcome.Convertible}, {@link BrokerOutcome.OwnedElsewhere}, or {@link BrokerOutcome.Unavailable} if that may change soon
     * @param pendingMembers must be removed at the broker before the outcome is reported
     */
    public record Result(BrokerOutcome outcome, List<MemberKey> pendingMembers) {}

    private final State state;
    private final List<Listed> listed;
    private final BrokerOperation.ReadMembers asked;
    private final Map<String, ObservedGroup.Member> observed = new HashMap<>();

    private ClassicConversion(State state, List<Listed> listed, BrokerOperation.ReadMembers asked) {
        this.state = state;
        this.listed = listed;
        this.asked = asked;
        asked.observed().members().forEach(member -> observed.put(member.memberId(), member));
    }

    /** The first reading of a group changes nothing at the broker. */
    public static Result decide(State state, List<Listed> consumers, BrokerOperation.ReadMembers asked) {
        ClassicConversion conversion = new ClassicConversion(state, consumers, asked);
        BrokerOutcome outcome = conversion.outcome();
        boolean takesOver = asked.asked().intercepts() && outcome instanceof BrokerOutcome.Convertible;
        return new Result(outcome, takesOver ? conversion.pendingMembers() : List.of());
    }

    private BrokerOutcome outcome() {
        if (state == State.EMPTY && asked.adopts()) {
            return convertible(new ArrayList<>());
        }
        if (listed.isEmpty()) {
            return new BrokerOutcome.Unavailable("the classic members have just left");
        }
        if (listed.stream().anyMatch(member -> MusterMembers.isPlaceholder(member.instanceId()))) {
            return new BrokerOutcome.Unavailable("the classic members have just returned to the brokers");
        }
        if (listed.size() > asked.maxSize()) {
            return refusal("the group size exceeds the consumer group maximum size.");
        }
        List<Listed> unseen = listed.stream()
                .filter(member -> !observed.containsKey(member.memberId()))
                .toList();
        if (!unseen.isEmpty()) {
            return ofUnseenMembers(unseen);
        }
        if (asked.adopts() && state != State.STABLE) {
            // Some clients fail on the error that their waiting JoinGroup would get.
            return new BrokerOutcome.Unavailable("the classic group is rebalancing");
        }
        if (state == State.COMPLETING_REBALANCE && listed.size() > 1) {
            // A broker never answers the waiting SyncGroup of a member that it removes.
            return new BrokerOutcome.Unavailable("the classic members wait for their leader's assignment");
        }
        return state == State.STABLE ? ofStableGroup() : ofRebalancingGroup();
    }

    /** The ids that the broker has handed out and does not list yet. It would wait for their joins before it answers the claim's. */
    private List<MemberKey> pendingMembers() {
        Set<String> ids = listed.stream().map(Listed::memberId).collect(Collectors.toSet());
        return asked.observed().members().stream()
                .filter(member -> member.generation() < 0 && !ids.contains(member.memberId()))
                .map(member -> new MemberKey(member.memberId(), ""))
                .toList();
    }

    private BrokerOutcome ofUnseenMembers(List<Listed> unseen) {
        String who = HistoryMessages.abbreviated(unseen.stream()
                .map(member -> member.memberId() + " (client " + member.client().clientId() + " at "
                        + member.client().clientHost() + ")")
                .toList());
        return asked.observed().conclusive()
                ? refusal("these members do not use a gateway of Muster: " + who + ".")
                : new BrokerOutcome.Unavailable("no gateway has seen these classic members yet: " + who);
    }

    private BrokerOutcome ofStableGroup() {
        int generation = generation();
        List<ClassicGroup.Member> members = new ArrayList<>();
        for (Listed member : listed) {
            Partitions<String> assigned = member.assigned();
            ClassicSubscription subscription = withSeenProfile(member.subscription(), seen(member), generation);
            Optional<String> obstacle = subscription.profile().adoptionObstacle();
            if (asked.adopts() && obstacle.isPresent()) {
                return refusal(obstacle.get() + ".");
            }
            // That of sarama's sticky assignors is only their memory of the last assignment.
            boolean needsNoUserData =
                    asked.adopts() && subscription.profile().protocols().get(0).endsWith("sticky");
            if (member.hasUserData() && !needsNoUserData) {
                return refusal(CUSTOM_ASSIGNOR);
            }
            if (assigned == null || member.subscription().profile().version() < 0) {
                return refusal(MALFORMED);
            }
            members.add(converted(member, subscription, assigned));
        }
        return convertible(members);
    }

    /** The broker's subscription with the timeouts, protocols and role of the member's JoinGroup, if a gateway has seen one. */
    private static ClassicSubscription withSeenProfile(
            ClassicSubscription described, ObservedGroup.Member member, int generation) {
        ClassicSubscription seen = member.subscription();
        if (seen == null) {
            return described;
        }
        ClassicProfile profile = new ClassicProfile(
                seen.profile().sessionTimeoutMillis(),
                seen.profile().protocols(),
                described.profile().version(),
                member.generation() == generation ? seen.profile().role() : ClassicProfile.Role.UNKNOWN);
        return new ClassicSubscription(
                profile,
                seen.rebalanceTimeoutMillis(),
                described.topics(),
                described.rackId(),
                described.owned(),
                seen.principal());
    }

    /**
     * A member that has not been sent its new assignment has what it kept while it joined. Only the gateways know this, so what they
     * have seen must be the latest: an older assignment may name partitions that another member reads by now.
     */
    private BrokerOutcome ofRebalancingGroup() {
        int generation = generation();
        if (generation < 0) {
            // The broker counts on from the group's earlier lives, so the claim's generation could not be validated.
            return new BrokerOutcome.Unavailable("the classic group is in its first rebalance");
        }
        List<ClassicGroup.Member> members = new ArrayList<>();
        for (Listed member : listed) {
            ObservedGroup.Member seen = seen(member);
            ClassicSubscription subscription = seen.subscription();
            if (seen.hasUserData()) {
                return refusal(CUSTOM_ASSIGNOR);
            }
            boolean isOutdated =
                    !asked.observed().complete() || (seen.generation() >= 0 && seen.generation() < generation);
            if (subscription == null || isOutdated) {
                return new BrokerOutcome.Unavailable("the classic group is rebalancing");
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
        return listed.stream().mapToInt(member -> seen(member).generation()).reduce(-1, Math::max);
    }

    private BrokerOutcome convertible(List<ClassicGroup.Member> members) {
        members.sort(Comparator.comparing(ClassicGroup.Member::memberId));
        ClassicGroup converted = new ClassicGroup(Math.max(1, generation()), state != State.STABLE, members);
        return converted.storedBytesAtMost() > MessageSizeLimits.DEFAULT.entryBytes()
                ? refusal("its subscriptions and assignments are too large to be taken over at once.")
                : limitRefusal(converted)
                        .<BrokerOutcome>map(why -> new BrokerOutcome.OwnedElsewhere(
                                BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS,
                                "it is past a limit. " + why.message(),
                                why.cause()))
                        .orElseGet(() -> new BrokerOutcome.Convertible(converted));
    }

    /** Why a classic group is too large to become a consumer group. */
    private static Optional<Refused> limitRefusal(ClassicGroup group) {
        return group.members().stream()
                .flatMap(member -> limitRefusal(member).stream())
                .findFirst()
                .or(() -> past(ClientLimit.GROUP_TOPICS, group.topics().size()));
    }

    private static Optional<Refused> limitRefusal(ClassicGroup.Member member) {
        List<String> topics = member.subscription().topics();
        return longStrings(Arrays.asList(
                        member.memberId(),
                        member.instanceId(),
                        member.subscription().rackId(),
                        member.client().clientId()))
                .or(() -> protocolsRefusal(member.subscription().profile()))
                .or(() -> past(ClientLimit.SUBSCRIBED_TOPICS, topics.size()))
                .or(() -> longStrings(topics));
    }

    /** Why a classic member names too many protocols, or too long ones. */
    public static Optional<Refused> protocolsRefusal(ClassicProfile profile) {
        return past(ClientLimit.CLASSIC_PROTOCOLS, profile.protocols().size())
                .or(() -> longStrings(profile.protocols()));
    }

    private ObservedGroup.Member seen(Listed member) {
        return Objects.requireNonNull(observed.get(member.memberId()));
    }

    private static ClassicGroup.Member converted(
            Listed member, ClassicSubscription subscription, Partitions<String> assigned) {
        return new ClassicGroup.Member(member.memberId(), member.instanceId(), member.client(), subscription, assigned);
    }

    private static BrokerOutcome refusal(String reason) {
        return new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS, reason);
    }
}
