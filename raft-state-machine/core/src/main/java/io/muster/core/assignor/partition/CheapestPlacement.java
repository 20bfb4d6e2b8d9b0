package io.muster.core.assignor.partition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Fills the members' shares so that the fewest partitions are read from another rack, and within that, the fewest move.
 *
 * <p>Partitions flow through a network in which all that are alike share a node, so it is small for most groups:
 *
 * <pre>
 * partitions of one previous owner -&gt; pool -&gt; a replica's rack, or any rack -&gt; peers -&gt; member -&gt; extra partitions
 *                 |___________________________ stay ____________________________________^
 * </pre>
 *
 * A pool's partitions have the same racks and the same audience, which is the set of subscriptions that include their topic.
 */
final class CheapestPlacement {
    private static final int MOVE_COST = 1;
    private static final int ANY_RACK = PartitionTable.NO_RACK;

    private final PartitionTable table;
    private final Shares shares;
    private final long otherRackCost;
    private final CheapestFlow flow = new CheapestFlow();

    /** Each comes after those that it leads to, and the members come first. */
    private final List<Junction> junctions = new ArrayList<>();

    /** By topic, the first topic with the same audience. */
    private final int[] audienceOf;

    /** By audience and rack. */
    private final Map<Integer, Map<Integer, Junction>> racks = new HashMap<>();

    /** By the racks that they lead to. */
    private final Map<List<Junction>, Pool> pools = new HashMap<>();

    private static final class Junction extends CheapestFlow.Node {
        final List<Exit> exits = new ArrayList<>(2);
        final List<Integer> partitions = new ArrayList<>();
    }

    private record Exit(CheapestFlow.Edge edge, Junction to) {}

    private record Pool(Junction junction, Map<Integer, Junction> byOwner) {}

    /** Members that can take the same partitions at the same cost. */
    private record Peers(int subscription, int limit, int rack) {}

    CheapestPlacement(PartitionTable table, Shares shares) {
        this.table = table;
        this.shares = shares;
        otherRackCost = table.size() + 1L;
        audienceOf = audiences(table);
    }

    /** Returns false and changes nothing if it finds no way within its budget, which takes subscriptions that differ. */
    boolean place() {
        addMembers();
        addPeers();
        addPartitions();
        if (!flow.solve()) {
            return false;
        }
        for (int place = junctions.size() - 1; place >= table.consumers.size(); place--) {
            passOn(junctions.get(place));
        }
        for (ConsumerSlot consumer : table.consumers) {
            junctions.get(consumer.index).partitions.forEach(partition -> table.give(consumer, partition));
        }
        return true;
    }

    /** Each subscription splits the audiences so far into the topics that it includes and the others. */
    private static int[] audiences(PartitionTable table) {
        int[] labels = new int[table.topicCount()];
        int used = 1;
        for (int subscription = 0; subscription < table.subscriptionCount(); subscription++) {
            Map<Integer, Integer> split = new HashMap<>();
            for (int topic : table.topicsOf(subscription)) {
                split.putIfAbsent(labels[topic], used + split.size());
                labels[topic] = split.getOrDefault(labels[topic], 0);
            }
            used += split.size();
        }
        Map<Integer, Integer> first = new HashMap<>();
        return IntStream.range(0, labels.length)
                .map(topic -> first.computeIfAbsent(labels[topic], label -> topic))
                .toArray();
    }

    private void addMembers() {
        Map<Integer, CheapestFlow.Node> extrasByBase = new HashMap<>();
        int open = table.size()
                - table.consumers.stream().mapToInt(consumer -> consumer.load).sum();
        for (ConsumerSlot consumer : table.consumers) {
            Junction member = newJunction();
            int base = shares.baseOf(consumer);
            member.supply = -base;
            if (shares.mayHaveExtra(consumer)) {
                CheapestFlow.Node extras = extrasByBase.computeIfAbsent(base, key -> flow.add(new CheapestFlow.Node()));
                extras.supply -= consumer.load - base;
                flow.connect(member, extras, 1, 0);
            }
        }
        // Only equal subscriptions leave partitions open, and they have one base.
        extrasByBase.values().forEach(extras -> extras.supply -= open);
    }

    private void addPeers() {
        Map<Peers, List<ConsumerSlot>> byPeers = new LinkedHashMap<>();
        for (ConsumerSlot consumer : table.consumers) {
            Peers peers = new Peers(consumer.subscription, shares.limitOf(consumer), consumer.rack);
            byPeers.computeIfAbsent(peers, key -> new ArrayList<>()).add(consumer);
        }
        Map<ConsumerSlot, Junction> byFirstMember = new LinkedHashMap<>();
        for (List<ConsumerSlot> members : byPeers.values()) {
            Junction peers = newJunction();
            members.forEach(consumer -> connect(peers, junctions.get(consumer.index), 0));
            byFirstMember.put(members.get(0), peers);
        }
        byFirstMember.forEach((first, peers) -> {
            for (int topic : table.topicsOf(first.subscription)) {
                if (audienceOf[topic] == topic && shares.allows(first, topic)) {
                    connect(rack(topic, ANY_RACK), peers, 0);
                    if (first.rack != PartitionTable.NO_RACK) {
                        connect(rack(topic, first.rack), peers, 0);
                    }
                }
            }
        });
    }

    private Junction rack(int audience, int rack) {
        return racks.computeIfAbsent(audience, key -> new HashMap<>()).computeIfAbsent(rack, key -> newJunction());
    }

    private void addPartitions() {
        for (int topic = 0; topic < table.topicCount(); topic++) {
            int audience = audienceOf[topic];
            IdentityHashMap<Set<String>, Pool> byRacks = new IdentityHashMap<>(4);
            for (int partition = table.firstOf(topic); partition < table.firstOf(topic + 1); partition++) {
                add(partition, byRacks.computeIfAbsent(table.racksOf(partition), names -> pool(audience, names)));
            }
        }
    }

    private Pool pool(int audience, Set<String> rackNames) {
        List<Junction> near = new ArrayList<>();
        for (String name : rackNames) {
            int rack = table.rackNamed(name);
            Junction junction = racks.getOrDefault(audience, Map.of()).get(rack);
            if (rack != PartitionTable.NO_RACK && junction != null) {
                near.add(junction);
            }
        }
        Junction any = rack(audience, ANY_RACK);
        near.add(any);
        return pools.computeIfAbsent(near, key -> {
            Junction pool = newJunction();
            near.forEach(rack -> connect(pool, rack, rack == any ? otherRackCost : 0));
            return new Pool(pool, new HashMap<>());
        });
    }

    private void add(int partition, Pool pool) {
        ConsumerSlot owner = table.previousOwnerOf(partition);
        int key = owner == null ? -1 : owner.index;
        Junction alike = pool.byOwner().get(key);
        if (alike == null) {
            alike = newJunction();
            pool.byOwner().put(key, alike);
            if (owner != null && shares.allows(owner, table.topicOf(partition))) {
                connect(alike, junctions.get(owner.index), table.isNear(owner, partition) ? 0 : otherRackCost);
            }
            connect(alike, pool.junction(), MOVE_COST);
        }
        alike.supply++;
        alike.partitions.add(partition);
    }

    private Junction newJunction() {
        Junction junction = flow.add(new Junction());
        junctions.add(junction);
        return junction;
    }

    private void connect(Junction from, Junction to, long cost) {
        from.exits.add(new Exit(flow.connect(from, to, table.size(), cost), to));
    }

    /** The flow says how many partitions take each exit. This chooses them so that each exit gets its part of every topic. */
    private void passOn(Junction junction) {
        List<Exit> exits = junction.exits;
        List<Integer> partitions = junction.partitions;
        exits.removeIf(exit -> exit.edge().carried() == 0);
        if (exits.size() == 1) {
            exits.get(0).to().partitions.addAll(partitions);
            return;
        }
        partitions.sort(null);
        int[] turns = takeTurns(exits, partitions.size());
        for (int from = 0, to = 0; from < turns.length; from = to) {
            while (to < turns.length && table.topicOf(partitions.get(to)) == table.topicOf(partitions.get(from))) {
                to++;
            }
            // As in Kafka, an owner keeps a topic's lowest partitions, and the others get ranges.
            Arrays.sort(turns, from, to);
        }
        for (int place = 0; place < turns.length; place++) {
            exits.get(turns[place]).to().partitions.add(partitions.get(place));
        }
    }

    /** A sequence of exits in which each has as many turns as it carries, at even distances. */
    private static int[] takeTurns(List<Exit> exits, int count) {
        int[] taken = new int[exits.size()];
        double[] due = new double[exits.size()];
        PriorityQueue<Integer> next = new PriorityQueue<>(
                Comparator.<Integer>comparingDouble(exit -> due[exit]).thenComparing(Comparator.naturalOrder()));
        for (int exit = 0; exit < due.length; exit++) {
            due[exit] = 0.5 / exits.get(exit).edge().carried();
            next.add(exit);
        }
        int[] turns = new int[count];
        for (int turn = 0; turn < count; turn++) {
            Integer exit = next.remove();
            turns[turn] = exit;
            due[exit] = (++taken[exit] + 0.5) / exits.get(exit).edge().carried();
            next.add(exit);
        }
        return turns;
    }
}
