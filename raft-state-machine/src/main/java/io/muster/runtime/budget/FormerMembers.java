package io.muster.runtime.budget;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberProfile;
import io.muster.core.state.Decision;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Recognizes a member that comes back, which a tenant's limit must not refuse (ADR 18). It keeps its member id, except that a classic member
 * is known only by its client id and address. A member that an operator has removed does not count. Confined to the shard's thread.
 */
final class FormerMembers {
    /** Less than 1 MB. */
    private static final int MAX_REMEMBERED = 10_000;

    /** How many members are away, by a hash of their group and name, oldest first. A collision lets one more member in. */
    private final Map<Long, Integer> away = new LinkedHashMap<>();

    private final Function<String, List<HistoryEntry>> histories;

    /** @param histories they outlast a leader, but are short, and name only the first of the members that were removed together */
    FormerMembers(Function<String, List<HistoryEntry>> histories) {
        this.histories = histories;
    }

    /** Notes who goes and who comes. */
    void onDecision(Group before, Decision decision) {
        boolean byOperator = decision.records().stream()
                .anyMatch(record -> record instanceof CommonRecord.HistoryAppended appended
                        && appended.entry().reason() == Reason.REMOVED_BY_OPERATOR);
        for (GroupRecord record : decision.records()) {
            if (record instanceof GroupRecord.OfRemoval removal) {
                before.typed().find(removal.memberId()).ifPresent(member -> onRemoval(before.id(), member, byOperator));
            } else if (record instanceof MemberProfile joined
                    && joined.classic() != null
                    && before.typed().find(joined.memberId()).isEmpty()) {
                away.computeIfPresent(key(before.id(), joined.client()), (key, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    private void onRemoval(String groupId, GroupMember member, boolean byOperator) {
        long key = key(groupId, member.isClassic() ? member.profile().client() : member.id());
        Integer others = away.remove(key);
        if (!byOperator) {
            away.put(key, others == null ? 1 : others + 1);
        }
        if (away.size() > MAX_REMEMBERED) {
            away.remove(away.keySet().iterator().next());
        }
    }

    /** Whether the command is a join of a member that its group has had. */
    boolean returns(Command command) {
        if (command instanceof ClassicCommand.Join join) {
            ClientInfo client = join.client();
            return isAway(
                    join.groupId(),
                    client,
                    entry -> entry.origin()
                            .filter(origin -> origin.client().equals(client))
                            .isPresent());
        }
        return command instanceof MemberHeartbeat join
                && !join.memberId().isEmpty()
                && isAway(
                        join.groupId(),
                        join.memberId(),
                        entry -> entry.memberId().equals(join.memberId()));
    }

    private boolean isAway(String groupId, Object name, Predicate<HistoryEntry> namesIt) {
        return away.containsKey(key(groupId, name))
                || histories.apply(groupId).stream()
                        .filter(entry -> entry.reason().isJoinOrRemoval() && namesIt.test(entry))
                        .map(HistoryEntry::reason)
                        .reduce((earlier, later) -> later)
                        .filter(last ->
                                last != Reason.JOINED && last != Reason.RETURNED && last != Reason.REMOVED_BY_OPERATOR)
                        .isPresent();
    }

    /** A leadership ends. Under the next, an operator may remove any of them. */
    void clear() {
        away.clear();
    }

    private static long key(String groupId, Object name) {
        return ((long) groupId.hashCode() << Integer.SIZE) | Integer.toUnsignedLong(name.hashCode());
    }
}
