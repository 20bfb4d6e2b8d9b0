package io.muster.gateway.serving;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a gateway leaves to the others. Its advertisement, its connections, {@code /readyz} and {@code doctor} all follow from this.
 *
 * @param leaders whether it misses the leader of some shard; it then takes no client at all
 * @param brokerIds the brokers that it misses
 */
public record Shortfall(boolean leaders, List<Integer> brokerIds) {
    public static final Shortfall NONE = new Shortfall(false, List.of());

    public Shortfall {
        brokerIds = brokerIds.stream().sorted().toList();
    }

    public boolean missesBrokers() {
        return !brokerIds.isEmpty();
    }

    /** Whether the clients of this broker must go to another gateway. */
    public boolean sendsAway(int brokerId) {
        return leaders || brokerIds.contains(brokerId);
    }

    /** Those of these brokers that the gateway does not miss. */
    public Set<Integer> keptOf(Set<Integer> all) {
        return all.stream().filter(id -> !brokerIds.contains(id)).collect(Collectors.toSet());
    }

    /** One clause per cause, for operators. */
    public List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        if (leaders) {
            reasons.add("it does not reach the leader of every shard");
        }
        if (missesBrokers()) {
            reasons.add("it does not reach broker "
                    + brokerIds.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        }
        return reasons;
    }
}
