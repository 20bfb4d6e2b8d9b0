package io.muster.cluster.conformance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The epochs at which a member got its partitions. A commit under an earlier epoch is refused (KIP-1251). Kafka forgets these epochs
 * when a static member leaves for a while; Muster keeps them.
 */
final class MixedHoldings {
    private final Map<String, Integer> epochs = new HashMap<>();
    private final Set<String> forgottenByKafka = new HashSet<>();

    /** The member has these partitions now, and this epoch. */
    void update(Set<String> partitions, int epoch) {
        epochs.keySet().retainAll(partitions);
        forgottenByKafka.retainAll(partitions);
        partitions.forEach(partition -> epochs.putIfAbsent(partition, epoch));
    }

    void clear() {
        update(Set.of(), 0);
    }

    void onTemporaryLeave() {
        forgottenByKafka.addAll(epochs.keySet());
    }

    /** Whether Kafka accepts a commit of all its partitions under this epoch, and Muster refuses it. */
    boolean onlyKafkaAccepts(int epoch) {
        List<String> gotLater = epochs.keySet().stream()
                .filter(partition -> epochs.get(partition) > epoch)
                .toList();
        return !gotLater.isEmpty() && forgottenByKafka.containsAll(gotLater);
    }
}
