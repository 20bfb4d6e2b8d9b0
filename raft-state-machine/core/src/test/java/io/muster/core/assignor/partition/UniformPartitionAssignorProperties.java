package io.muster.core.assignor.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Cost;
import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class UniformPartitionAssignorProperties {
    /** More than all moves together. */
    private static final int OTHER_RACK_COST = 1_000;

    @Property(tries = 100)
    void topics_whileMembersJoinLeaveAndRestart_stayWithinOneOfAnEvenSpread(
            @ForAll long seed, @ForAll boolean together) {
        UniformGroup group = new UniformGroup(new Random(seed));
        group.addTopics(4, 12);
        for (int member = 0; member < 6; member++) {
            group.join(group.allTopics(), null);
            if (!together) {
                assignSpread(group, 12);
            }
        }
        assignSpread(group, 12);

        for (String id : group.shuffledIds().subList(0, 2)) {
            group.members.remove(id);
            assertThat(assignSpread(group, 12)).isZero();
        }
        for (String id : group.shuffledIds()) {
            group.members.remove(id);
            assertThat(assignSpread(group, 12)).isZero();
            group.join(group.allTopics(), null);
            assertThat(assignSpread(group, 12)).isEqualTo(12);
        }
    }

    @Property(tries = 20)
    void deploy_thatAddsATopic_takesOnlyTheNewcomersShares_andSpreadsTheTopics(@ForAll long seed) {
        UniformGroup group = new UniformGroup(new Random(seed));
        group.addTopics(4, 60);
        IntStream.range(0, 12).forEach(member -> group.join(group.allTopics(), null));
        group.assign();
        group.addTopics(1, 3);

        int taken = 0;
        for (String id : group.shuffledIds()) {
            group.join(group.allTopics(), null);
            taken += assignSpread(group, 60);
            group.members.remove(id);
            taken += assignSpread(group, 60);
        }

        // Each newcomer needs 18 of 243 partitions, and the first gets the new topic's three. Kafka's assignor takes
        // about 294.
        assertThat(taken).isEqualTo(12 * 18 - 3);
    }

    @Property(tries = 300)
    void target_hasTheFewestPartitionsInOtherRacks_andThenTheFewestMoves(@ForAll long seed, @ForAll boolean equal) {
        Random random = new Random(seed);
        UniformGroup group = new UniformGroup(random);
        for (int topic = 1 + random.nextInt(3); topic > 0; topic--) {
            group.addTopic(1 + random.nextInt(5), partition -> racks(random, random.nextInt(3), 4));
        }
        for (int step = 0; step < 8; step++) {
            change(group, random, 4, equal);
            List<Member> before = List.copyOf(group.members.values());

            int taken = group.assign();

            int[] loads = group.loads();
            assertThat(isEven(loads) || !equal).isTrue();
            assertThat(group.inOtherRacks() * OTHER_RACK_COST + taken).isEqualTo(leastCost(group, before, loads));
        }
    }

    @Property(tries = 200)
    void target_ofAnySubscriptionsAndRacks_isLevel_andStaysAtTheNextRebalance(@ForAll long seed) {
        Random random = new Random(seed);
        UniformGroup group = new UniformGroup(random);
        for (int topic = 1 + random.nextInt(6); topic > 0; topic--) {
            group.addTopic(1 + random.nextInt(20), partition -> racks(random, 1 + random.nextInt(2), 4));
        }
        boolean equal = random.nextInt(4) == 0;
        for (int step = 0; step < 12; step++) {
            change(group, random, 12, equal);
            group.assign();

            assertThat(isLevel(List.copyOf(group.members.values()))).isTrue();
            assertThat(group.assign()).isZero();
        }
    }

    /** Earlier releases gave each member whole topics. */
    @Example
    void target_thatIsEvenButNotSpread_stays() {
        UniformGroup group = new UniformGroup(new Random(1));
        for (int member = 0; member < 4; member++) {
            group.addTopics(1, 12);
            group.join(group.allTopics(), null);
            group.assign();
        }
        group.members.replaceAll((id, member) -> new Member(group.allTopics(), member.before(), null, null));

        assertThat(group.assign()).isZero();
        assertThat(group.mostOfOneTopic()).isEqualTo(12);
    }

    @Example
    void largeGroup_withManyTopicsAndRacks_costsInProportionToItsSize() {
        assertThat(costOfJoins(4_000).bytes()).isLessThan(5 * costOfJoins(1_000).bytes());
    }

    /** Every rack has as many members as first replicas, so no partition need be read from another. */
    private static Cost costOfJoins(int members) {
        Random random = new Random(1);
        UniformGroup group = new UniformGroup(random);
        for (int topic = 0; topic < members / 10; topic++) {
            group.addTopic(100, partition -> List.of("r" + partition % 50, "r" + random.nextInt(50)));
        }
        Subscription all = group.allTopics();
        IntStream.range(0, members / 2).forEach(member -> group.join(all, "r" + random.nextInt(50)));
        Cost cost = Cost.of(group::assign);
        List<String> old = group.shuffledIds();
        IntStream.range(0, members).forEach(member -> group.join(all, "r" + member % 50));
        cost = cost.plus(Cost.of(group::assign));
        old.forEach(group.members::remove);
        cost = cost.plus(Cost.of(group::assign));
        assertThat(group.inOtherRacks()).isZero();
        assertThat(group.loads()).containsOnly(10);
        return cost;
    }

    /** Returns how many partitions were taken from members. */
    private static int assignSpread(UniformGroup group, int partitionsOfATopic) {
        int taken = group.assign();
        int even = (partitionsOfATopic + group.members.size() - 1) / group.members.size();
        assertThat(group.mostOfOneTopic()).isLessThanOrEqualTo(even + 1);
        return taken;
    }

    private static List<String> racks(Random random, int replicas, int racks) {
        return random.ints(replicas, 0, racks).mapToObj(rack -> "r" + rack).toList();
    }

    /** One or two members come or go. Some name no rack, or one without replicas. */
    private static void change(UniformGroup group, Random random, int maxMembers, boolean equal) {
        for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
            if (group.members.size() == maxMembers || (group.members.size() > 1 && random.nextInt(3) == 0)) {
                group.members.remove(group.shuffledIds().get(0));
            } else {
                int rack = random.nextInt(6);
                group.join(equal ? group.allTopics() : group.someTopics(), rack == 5 ? null : "r" + rack);
            }
        }
    }

    private static boolean isEven(int[] loads) {
        IntSummaryStatistics range = Arrays.stream(loads).summaryStatistics();
        return range.getMax() - range.getMin() <= 1;
    }

    private static boolean isLevel(List<Member> members) {
        return members.stream()
                .allMatch(from -> members.stream()
                        .filter(to -> to.before().size() <= from.before().size() - 2)
                        .noneMatch(to -> from.before().byKey().keySet().stream()
                                .anyMatch(to.subscription().topics()::contains)));
    }

    /** Tries every assignment. If the given loads are even, any even loads count, and otherwise these, as far as they are level. */
    private static int leastCost(UniformGroup group, List<Member> members, int[] loads) {
        Map<List<Integer>, Integer> costByLoads =
                Map.of(members.stream().map(member -> 0).toList(), 0);
        for (UUID topic : group.topics.keySet()) {
            int[] subscribers = IntStream.range(0, loads.length)
                    .filter(member ->
                            members.get(member).subscription().topics().contains(topic))
                    .toArray();
            int least = Arrays.stream(subscribers)
                    .map(member -> loads[member])
                    .min()
                    .orElse(0);
            int[] takers = Arrays.stream(subscribers)
                    .filter(member -> loads[member] <= least + 1)
                    .toArray();
            for (int partition = 0;
                    takers.length > 0 && partition < group.topics.get(topic).partitions();
                    partition++) {
                Map<List<Integer>, Integer> next = new HashMap<>();
                for (int taker : takers) {
                    int cost = cost(group, members, members.get(taker), topic, partition);
                    costByLoads.forEach((soFar, sum) -> {
                        List<Integer> more = new ArrayList<>(soFar);
                        more.set(taker, more.get(taker) + 1);
                        next.merge(more, sum + cost, Math::min);
                    });
                }
                costByLoads = next;
            }
        }
        return costByLoads.entrySet().stream()
                .filter(entry -> {
                    int[] other =
                            entry.getKey().stream().mapToInt(Integer::intValue).toArray();
                    return isEven(loads) ? isEven(other) : Arrays.equals(other, loads);
                })
                .mapToInt(Map.Entry::getValue)
                .min()
                .orElseThrow();
    }

    private static int cost(UniformGroup group, List<Member> members, Member taker, UUID topic, int partition) {
        boolean isTaken = !taker.before().contains(topic, partition)
                && members.stream().anyMatch(member -> member.before().contains(topic, partition));
        return (group.isFar(taker, topic, partition) ? OTHER_RACK_COST : 0) + (isTaken ? 1 : 0);
    }
}
