package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.admin.facts.GroupFacts;
import io.muster.admin.facts.KnownMembers;
import io.muster.admin.facts.Phrases;
import io.muster.core.group.HoldUps;
import io.muster.core.group.HoldUps.HoldUp;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupType;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.rpc.proto.AdminWire.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reports the members that delayed a rebalance in the last day. A member that is delaying one now is reported by {@link WaitFindings}. */
record HoldUpFindings(GroupFacts facts, KnownMembers members) {
    /** Returns the latest delay by each member other than the given ones, most recent first. */
    Stream<Finding.Builder> except(Set<String> memberIds) {
        List<HistoryEntry> history = facts.inspection().history();
        Set<String> named = new HashSet<>(memberIds);
        Stream.Builder<HoldUp> found = Stream.builder();
        for (int at = history.size() - 1; at >= 0; at--) {
            HoldUps.in(history.get(at))
                    .filter(holdUp -> agoMillis(holdUp) < Episode.DAY_MILLIS
                            && named.add(holdUp.entry().memberId()))
                    .ifPresent(found);
        }
        return found.build().limit(GroupFacts.MAX_NAMED).map(this::finding);
    }

    /** Returns the likely causes when a client does not confirm a revocation, worded for use in advice. */
    static String causes(GroupType type) {
        return type == GroupType.STREAMS
                ? "a slow processor, a long commit or a state store that is being flushed"
                : "slow processing between polls, or an onPartitionsRevoked that blocks";
    }

    private Finding.Builder finding(HoldUp holdUp) {
        HistoryEntry entry = holdUp.entry();
        String text = members.name(entry.memberId()) + " held a rebalance up for " + Durations.text(holdUp.millis())
                + ", because it did not give up " + (holdUp.kept().isEmpty() ? facts.units() : holdUp.kept())
                + ". That ended " + Phrases.ago(agoMillis(holdUp)) + end(entry.reason()) + ".";
        return (agoMillis(holdUp) < Episode.HOUR_MILLIS
                        ? FindingKind.HELD_UP.warning(text)
                        : FindingKind.HELD_UP.info(text))
                .setAdvice("Look in that client's log of the time for " + causes(facts.type()) + ".")
                .addMemberIds(entry.memberId())
                .setSinceMillis(entry.atMillis() - holdUp.millis());
    }

    private static String end(Reason reason) {
        if (reason == Reason.MEMBER_CHANGED) {
            return "";
        }
        return reason == Reason.LEFT ? ", when it left" : ", when it was removed";
    }

    private long agoMillis(HoldUp holdUp) {
        return facts.nowMillis() - holdUp.entry().atMillis();
    }
}
