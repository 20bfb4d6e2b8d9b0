package io.muster.raft.election;

import io.muster.raft.peer.MemberView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The order in which members are preferred as a shard's leader. Every node computes the same order.
 *
 * @param memberIds all members, the most preferred first
 */
record Succession(List<String> memberIds) {
    /** Each shard starts at another member, so that leaders spread. */
    static Succession of(int shard, Collection<String> memberIds) {
        List<String> ids = new ArrayList<>(new TreeSet<>(memberIds));
        Collections.rotate(ids, -shard);
        return new Succession(List.copyOf(ids));
    }

    /**
     * Names the member that may skip the election timeout: the one with the longest log, for which all others will vote. Empty unless a
     * majority has answered and all of them find the leader of this term dead.
     *
     * @param views of the members that answered, by id
     */
    Optional<String> candidate(long term, Map<String, MemberView> views) {
        boolean agreed = views.values().stream().allMatch(view -> view.term() == term && view.leaderDead());
        if (!agreed || views.size() <= memberIds.size() / 2) {
            return Optional.empty();
        }
        Comparator<Map.Entry<String, MemberView>> byLog =
                Comparator.comparing(view -> view.getValue().lastEntry());
        return views.entrySet().stream()
                .max(byLog.thenComparing(view -> !view.getValue().avoidsLeading())
                        .thenComparingInt(view -> -memberIds.indexOf(view.getKey())))
                .map(Map.Entry::getKey);
    }
}
