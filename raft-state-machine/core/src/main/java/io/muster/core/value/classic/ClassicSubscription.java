package io.muster.core.value.classic;

import io.muster.core.collection.Partitions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a classic consumer says in JoinGroup.
 *
 * @param rebalanceTimeoutMillis how long it may take to rejoin
 * @param owned the partitions that it keeps while it joins, by topic name; none with an eager assignor
 * @param principal as which its client has logged in; empty if it has not, or if that is not known
 */
public record ClassicSubscription(
        ClassicProfile profile,
        int rebalanceTimeoutMillis,
        List<String> topics,
        @Nullable String rackId,
        Partitions<String> owned,
        String principal) {
    public ClassicSubscription {
        topics = topics.stream().distinct().sorted().toList();
    }

    public ClassicSubscription(
            ClassicProfile profile,
            int rebalanceTimeoutMillis,
            List<String> topics,
            @Nullable String rackId,
            Partitions<String> owned) {
        this(profile, rebalanceTimeoutMillis, topics, rackId, owned, "");
    }

    public ClassicSubscription withPrincipal(String name) {
        return new ClassicSubscription(profile, rebalanceTimeoutMillis, topics, rackId, owned, name);
    }
}
