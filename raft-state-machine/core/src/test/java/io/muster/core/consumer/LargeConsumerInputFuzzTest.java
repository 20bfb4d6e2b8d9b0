package io.muster.core.consumer;

import static io.muster.core.consumer.MeteredConsumers.classicJoin;
import static io.muster.core.consumer.MeteredConsumers.join;
import static io.muster.core.consumer.MeteredConsumers.matches;
import static io.muster.core.consumer.MeteredConsumers.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Cost;
import io.muster.core.GroupStory;
import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.topic.TopicInfo;
import java.lang.reflect.Constructor;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Large subscriptions of random shapes, with a bound on the allocation per byte. {@code -Drandom.seed} draws others. */
class LargeConsumerInputFuzzTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int LIVES = Integer.getInteger("fuzz.lives", 4);
    private static final int MEMBERS = 4;

    /** Each join also pays for a new target of the members before it. */
    private static final long BYTES_PER_BYTE = 600;

    private static final long BYTES_PER_KEEP_ALIVE = 20_000;

    private static final List<IntFunction<String>> SPELLINGS = List.of(
            number -> "t" + number,
            number -> "0".repeat(240) + number,
            number -> "not legal " + number,
            LargeConsumerInputFuzzTest::colliding);

    private final Random random = new Random(SEED);

    @Test
    void largeRequests_costInProportionToTheirSize_andLeaveKeepAlivesCheap() {
        for (int life = 0; life < LIVES; life++) {
            MeteredConsumers group = new MeteredConsumers();
            int spelling = life % SPELLINGS.size();
            List<String> names = IntStream.range(0, 1_000 + random.nextInt(Integer.getInteger("fuzz.topics", 3_000)))
                    .mapToObj(SPELLINGS.get(spelling))
                    .toList();
            List<String> existing =
                    some(names).stream().filter(TopicInfo::isLegalName).toList();
            group.createTopics(existing, 1 + random.nextInt(2));
            long inputBytes = 0;
            for (int member = 0; member < MEMBERS; member++) {
                inputBytes += subscribe(group, "m" + member, names, existing);
                inputBytes += acknowledge(group, "m" + member, existing);
            }

            Cost cost = group.takeCost();
            assertThat(cost.bytes() / inputBytes)
                    .as("life %d, seed %d", life, SEED)
                    .isLessThan(BYTES_PER_BYTE);
            assertThat(keepAliveBytes(group)).as("life %d, seed %d", life, SEED).isLessThan(BYTES_PER_KEEP_ALIVE);
        }
    }

    /** Comparisons need not allocate, so this counts them. Members copy their names, so it builds the keys itself. */
    @Test
    void subscriptions_thatCollide_areToldApartWithFewComparisons() throws ReflectiveOperationException {
        // Given
        int count = 4_000;
        Constructor<?> key = Class.forName(ConsumerTargetComputation.class.getName() + "$Request")
                .getDeclaredConstructor(List.class, String.class);
        key.setAccessible(true);
        AtomicLong reads = new AtomicLong();
        Set<Object> keys = new HashSet<>();

        // When
        for (int member = 0; member < count; member++) {
            keys.add(key.newInstance(countingReads(colliding(member), reads), ""));
        }

        // Then each key meets a few dozen others, and not all of them
        assertThat(keys.size()).isEqualTo(count);
        assertThat(reads.get()).isLessThan(200L * count);
    }

    @Test
    void subscriptions_thatPassPartitionsAlongAChain_areBalancedWithBoundedWork() {
        // Given each member has all of its own topic and also subscribes to the one before; the last has no topic of
        // its own
        int count = 60;
        int partitions = 500;
        SortedMap<UUID, PartitionAssignor.Topic> topics = new TreeMap<>();
        SortedMap<String, PartitionAssignor.Member> members = new TreeMap<>();
        for (int place = 0; place <= count; place++) {
            UUID own = new UUID(0, place);
            topics.put(own, new PartitionAssignor.Topic(place < count ? partitions : 1));
            members.put(
                    "m" + place,
                    new PartitionAssignor.Member(
                            new TreeSet<>(List.of(own, new UUID(0, Math.max(0, place - 1)))),
                            Partitions.copyOf(Map.of(own, PartitionNumbers.below(partitions)))));
        }

        // When
        List<Partitions<UUID>> targets = new ArrayList<>();
        Cost cost = Cost.of(() -> targets.addAll(
                PartitionAssignors.BUILT_IN.standard().assign(members, topics).values()));

        // Then
        assertThat(targets.stream().mapToInt(Partitions::size).sum()).isEqualTo(count * partitions + 1);
        assertThat(targets).allMatch(target -> target.size() > partitions * 9 / 10);
        assertThat(cost.bytes()).isLessThan(120_000_000);
    }

    private static List<String> countingReads(String name, AtomicLong reads) {
        return new AbstractList<>() {
            @Override
            public String get(int index) {
                reads.incrementAndGet();
                return name;
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }

    /** Returns the bytes that were sent. */
    private long subscribe(MeteredConsumers group, String memberId, List<String> names, List<String> existing) {
        List<String> subscribed = some(names);
        String assignor = random.nextBoolean() ? "range" : "uniform";
        switch (random.nextInt(3)) {
            case 0 -> accept(group, classicJoin(memberId, subscribed, List.of("range")));
            case 1 ->
                accept(
                        group,
                        new ConsumerHeartbeat(
                                sender(memberId, 0, "rack"), subscribed, null, assignor, Partitions.none()));
            default -> {
                String pattern = memberId + "|.?".repeat(random.nextInt(5_000));
                accept(group, join(memberId, subscribed, pattern));
                accept(group, matches(pattern, existing));
                return bytesOf(subscribed) + 2L * pattern.length() + bytesOf(existing);
            }
        }
        return bytesOf(subscribed);
    }

    /** Names many partitions as owned, whether the member has them or not; returns the bytes that were sent. */
    private long acknowledge(MeteredConsumers group, String memberId, List<String> existing) {
        ConsumerMember member = group.members().find(memberId).orElseThrow();
        if (member.isClassic()) {
            return 0;
        }
        Map<UUID, List<Integer>> owned = new TreeMap<>();
        some(existing).forEach(name -> owned.put(GroupStory.idOf(name), List.of(0, random.nextInt())));
        owned.put(new UUID(0, 1), random.ints(random.nextInt(20_000)).boxed().toList());
        Partitions<UUID> partitions = Partitions.copyOf(owned);
        accept(group, new ConsumerHeartbeat(sender(memberId, member.epoch(), null), null, null, null, partitions));
        return 16L * owned.size() + 4L * partitions.size();
    }

    /** What a member without partitions pays for one of its later keep-alives. */
    private static long keepAliveBytes(MeteredConsumers group) {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 4; round++) {
            int epoch = group.members().find("first").orElseThrow().epoch();
            accept(group, new ConsumerHeartbeat(sender("first", epoch, "rack" + round), null, null, null, null));
            least = Math.min(least, group.takeCost().bytes());
        }
        return least;
    }

    private static void accept(MeteredConsumers group, Command command) {
        assertThat(group.send(command)).as("seed %d", SEED).isNotInstanceOf(Response.Refused.class);
    }

    private List<String> some(List<String> names) {
        List<String> shuffled = new ArrayList<>(names);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, names.size() / 2 + random.nextInt(names.size() / 2 + 1));
    }

    private static long bytesOf(List<String> names) {
        return names.stream().mapToLong(name -> name.length() + 1).sum();
    }

    /** All these names have the same hash code. */
    private static String colliding(int number) {
        StringBuilder name = new StringBuilder();
        for (int bit = 0; bit < 14; bit++) {
            name.append((number >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return name.toString();
    }
}
