package io.muster.gateway.direct;

import io.muster.gateway.config.DirectListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;

/**
 * The brokers' direct listeners, and where the groups' offsets are.
 *
 * @param live the brokers that the cluster lists, by id
 * @param brokers those that have described themselves; one that is down stays as it was
 * @param offsets the partitions of {@code __consumer_offsets} in order; empty if they are unknown
 * @param unknown what could not be read, and why
 */
public record BrokerLayout(
        DirectListener listener,
        SortedMap<Integer, Node> live,
        SortedMap<Integer, DescribedBroker> brokers,
        List<MetadataResponsePartition> offsets,
        List<String> unknown) {
    public static final String OFFSETS_TOPIC = "__consumer_offsets";

    /**
     * @param served whether the gateways may forward its port
     * @param fault the rest of a sentence about the broker
     */
    public record DescribedBroker(ListenerSettings settings, boolean served, Optional<String> fault) {}

    /** The brokers that advertise Muster, and the port of each. */
    public SortedMap<Integer, Integer> coordinators() {
        SortedMap<Integer, Integer> ports = new TreeMap<>();
        brokers.forEach((id, broker) ->
                broker.settings().advertised().filter(listener::includes).ifPresent(at -> ports.put(id, at.port())));
        return ports;
    }

    /** Those whose port can be forwarded. A live broker takes over the port of one that is down. */
    public SortedMap<Integer, Integer> served() {
        SortedMap<Integer, Integer> ports = coordinators();
        ports.keySet().removeIf(id -> !Objects.requireNonNull(brokers.get(id)).served() || sharesPort(id));
        return ports;
    }

    private boolean sharesPort(int brokerId) {
        SortedMap<Integer, Integer> ports = coordinators();
        Integer port = ports.remove(brokerId);
        ports.keySet().retainAll(live.keySet());
        return ports.containsValue(port);
    }

    /** What is wrong with the listeners of the live brokers. */
    public List<String> listenerFaults() {
        List<String> faults = new ArrayList<>();
        brokers.forEach((id, broker) -> broker.fault()
                .filter(fault -> live.containsKey(id))
                .ifPresent(fault -> faults.add("broker " + id + " " + fault)));
        coordinators().forEach((id, port) -> {
            if (live.containsKey(id) && sharesPort(id)) {
                faults.add("broker " + id + " advertises port " + port + ", and so does another broker");
            }
        });
        if (coordinators().isEmpty() && unchecked().isEmpty()) {
            faults.add("no broker advertises " + listener);
        }
        return faults;
    }

    /** The partitions of the offsets that have a replica on another than a coordinator broker, by that broker. */
    public SortedMap<Integer, List<Integer>> misplaced() {
        SortedMap<Integer, List<Integer>> partitions = replicas();
        partitions.keySet().retainAll(brokers.keySet());
        partitions.keySet().removeAll(coordinators().keySet());
        return partitions;
    }

    /** The same, in one line for each broker. */
    public List<String> placementFaults() {
        List<String> faults = new ArrayList<>();
        misplaced().forEach((id, partitions) -> {
            List<Integer> led = ledBy(leader -> leader == id);
            faults.add("broker %s does not advertise Muster, but has replicas of the partitions %s of %s, and %s"
                    .formatted(id, partitions, OFFSETS_TOPIC, led.isEmpty() ? "leads none yet" : "leads " + led));
        });
        return faults;
    }

    /** Why there may be more faults. */
    public List<String> unchecked() {
        return Stream.concat(
                        unknown.stream(),
                        replicas().keySet().stream()
                                .filter(id -> !brokers.containsKey(id) && !live.containsKey(id))
                                .map(id -> "broker " + id + " has replicas of " + OFFSETS_TOPIC + ", and is down"))
                .toList();
    }

    /** The partitions of the offsets whose leader is such a broker. The id is negative if there is no leader. */
    public List<Integer> ledBy(IntPredicate leader) {
        return offsets.stream()
                .filter(each -> leader.test(each.leaderId()))
                .map(MetadataResponsePartition::partitionIndex)
                .toList();
    }

    /** The partitions of the offsets that each broker has. */
    SortedMap<Integer, List<Integer>> replicas() {
        SortedMap<Integer, List<Integer>> byBroker = new TreeMap<>();
        offsets.forEach(partition -> partition
                .replicaNodes()
                .forEach(id ->
                        byBroker.computeIfAbsent(id, added -> new ArrayList<>()).add(partition.partitionIndex())));
        return byBroker;
    }
}
