package io.muster.admin.check;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Compares global stores, of which a join says nothing. Both maps give each store's topic, and the texts are clauses without a period. */
record GlobalStoreChanges(SortedMap<String, String> before, SortedMap<String, String> after) {
    List<String> changes() {
        List<String> changes = new ArrayList<>();
        before.forEach((store, topic) -> {
            if (!after.containsKey(store)) {
                changes.add("global store " + store + " of topic " + topic + " is removed");
            }
        });
        after.forEach((store, topic) -> {
            String was = before.get(store);
            if (was == null) {
                changes.add("global store " + store + " of topic " + topic + " is added");
            } else if (!was.equals(topic)) {
                changes.add("global store " + store + " reads " + topic + " instead of " + was);
            }
        });
        return changes;
    }

    /** An instance fills a new store from its topic, so only a store that keeps its name is at risk. */
    List<String> losses() {
        return after.entrySet().stream()
                .filter(store ->
                        !before.getOrDefault(store.getKey(), store.getValue()).equals(store.getValue()))
                .map(store -> "global store " + store.getKey() + " may keep the records of "
                        + before.get(store.getKey()) + " in state.dir; give it a new name")
                .toList();
    }

    /** What depends on the brokers, or on the version of Streams. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (!before.entrySet().containsAll(after.entrySet())) {
            gaps.add("whether the topics of global stores exist is not checked");
        }
        if (!after.entrySet().containsAll(before.entrySet())) {
            gaps.add("before Kafka Streams 4.3, delete the directory 'global' in each instance's state directory."
                    + " Its checkpoint can keep the instance from starting, or leave a renamed global store empty");
        }
        return gaps;
    }
}
