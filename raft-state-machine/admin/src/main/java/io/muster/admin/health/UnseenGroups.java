package io.muster.admin.health;

import io.muster.core.state.HistoryMessages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Tracks which of the brokers' groups {@code health.allGroups} should sample, and which ones it must leave out. Thread-safe. */
public final class UnseenGroups {
    private final Map<String, String> denials = new ConcurrentSkipListMap<>();
    private volatile List<String> listed = List.of();
    private volatile List<String> listingGaps = List.of("The brokers have yet to list their groups.");

    /** Returns which groups are missing from the samples and why, in one sentence per reason. */
    public List<String> gaps() {
        Map<String, List<String>> byReason = new TreeMap<>();
        denials.forEach((groupId, reason) ->
                byReason.computeIfAbsent(reason, first -> new ArrayList<>()).add(groupId));
        List<String> gaps = new ArrayList<>(listingGaps);
        byReason.forEach((reason, ids) ->
                gaps.add("Left out, because " + reason + ": " + HistoryMessages.abbreviated(ids) + "."));
        return gaps;
    }

    /** Returns the groups that should have a sample: those that the brokers listed, unless authorization was denied. */
    Stream<String> expected() {
        return listed.stream().filter(groupId -> !isDenied(groupId));
    }

    boolean isDenied(String groupId) {
        return denials.containsKey(groupId);
    }

    void onListed(List<String> groupIds, List<String> gaps) {
        listed = List.copyOf(groupIds);
        listingGaps = List.copyOf(gaps);
        denials.keySet().retainAll(new HashSet<>(groupIds));
    }

    void onDenied(String groupId, String reason) {
        denials.put(groupId, reason);
    }

    void onDescribed(String groupId) {
        denials.remove(groupId);
    }
}
