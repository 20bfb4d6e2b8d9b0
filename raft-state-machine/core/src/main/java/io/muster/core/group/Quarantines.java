package io.muster.core.group;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Arrival;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupType;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.ConstraintRequest;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps work from a hung consumer that an operator has removed, because its heartbeat thread joins again under the same member id
 * (ADR 23). A stream thread and a classic member join again only when they poll, so they need no quarantine.
 */
final class Quarantines {
    private Quarantines() {}

    /** Those of the members, which are about to be removed, that must get no work when they return. */
    static List<? extends GroupMember> hungAmong(GroupDraft draft, List<? extends GroupMember> members, Reason reason) {
        if (reason != Reason.REMOVED_BY_OPERATOR || !draft.group().is(GroupType.CONSUMER)) {
            return List.of();
        }
        Set<String> quarantined = draft.group().constraints().quarantined();
        return members.stream()
                .filter(member -> !member.isClassic())
                .filter(member -> member.current().isRevoking() || quarantined.contains(member.id()))
                .toList();
    }

    /** It lasts for {@code max.poll.interval.ms} at most: by then, a client has either polled or left. */
    static void begin(GroupDraft draft, List<? extends GroupMember> hung) {
        if (hung.isEmpty()
                || ClientLimit.DRAIN_MEMBERS.refusal(hung.size()).isPresent()
                || ClientLimit.GROUP_CONSTRAINTS
                        .refusal(draft.group().constraints().all().size() + 1L)
                        .isPresent()) {
            return;
        }
        SortedSet<String> ids = new TreeSet<>();
        long millis = 1;
        for (GroupMember member : hung) {
            ids.add(member.id());
            millis = Math.max(millis, member.profile().rebalanceTimeoutMillis());
        }
        Constraint.Terms terms = ConstraintRecords.terms(draft, new ConstraintRequest("", millis, ""));
        ConstraintRecords.add(draft, Constraint.quarantine(ConstraintRecords.nextId(draft), ids, terms));
    }

    /** @param valid the requests of this decision that were not refused */
    static void endForPolling(GroupDraft draft, EpochRaise epoch, Collection<Arrival> valid) {
        if (draft.group().constraints().isEmpty()) {
            return;
        }
        for (Arrival arrival : valid) {
            if (arrival.command() instanceof ConsumerHeartbeat heartbeat && showsAPoll(heartbeat)) {
                end(draft, epoch, Set.of(heartbeat.memberId()), ": it polls again");
            }
        }
    }

    /**
     * The Java client acknowledges even an empty assignment, in {@code poll()}. Its full heartbeat after an error proves nothing.
     * librdkafka acknowledges none, but joins again only after a poll. Only it sends an empty pattern in a full heartbeat.
     */
    private static boolean showsAPoll(ConsumerHeartbeat heartbeat) {
        return heartbeat.isFull()
                ? "".equals(heartbeat.subscribedTopicRegex())
                : heartbeat.memberEpoch() > 0 && heartbeat.ownedPartitions() != null;
    }

    /** Does nothing for ids that are not in quarantine. */
    static void end(GroupDraft draft, EpochRaise epoch, Set<String> ids, String why) {
        List<Constraint> quarantines = draft.group().constraints().ofKind(Constraint.Kind.QUARANTINE);
        SortedSet<String> freed = new TreeSet<>(ids);
        freed.removeIf(
                id -> quarantines.stream().noneMatch(each -> each.memberIds().contains(id)));
        if (freed.isEmpty()) {
            return;
        }
        ConstraintRecords.narrow(draft, Constraint.Kind.QUARANTINE, each -> each.withoutMembers(freed));
        freed.removeIf(id -> draft.findMember(id).isEmpty());
        if (!freed.isEmpty()) {
            epoch.raise(draft, Reason.DRAIN_ENDED, "", "the quarantine of " + Steering.describe(draft, freed) + why);
        }
    }
}
