package io.muster.core.assignor.partition;

import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.core.assignor.partition.PartitionAssignor.Topic;
import io.muster.core.collection.Partitions;
import io.muster.core.value.topic.PartitionRacks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A group whose members come and go, and whose targets are made by {@code uniform}. */
final class UniformGroup {
    final SortedMap<UUID, Topic> topics = new TreeMap<>();
    final SortedMap<String, Member> members = new TreeMap<>();
    private final Random random;

    UniformGroup(Random random) {
        this.random = random;
    }

    void addTopic(int partitions, IntFunction<List<String>> racks) {
        PartitionRacks all =
                PartitionRacks.of(IntStream.range(0, partitions).mapToObj(racks).toList());
        topics.put(new UUID(0, topics.size()), new Topic(partitions, all));
    }

    void addTopics(int count, int partitions) {
        IntStream.range(0, count).forEach(topic -> addTopic(partitions, partition -> List.of()));
    }

    Subscription allTopics() {
        return new Subscription(new TreeSet<>(topics.keySet()));
    }

    Subscription someTopics() {
        TreeSet<UUID> some = new TreeSet<>(topics.keySet());
        some.removeIf(topic -> random.nextInt(3) == 0);
        return new Subscription(some);
    }

    void join(Subscription subscription, @Nullable String rack) {
        members.put(Long.toHexString(random.nextLong()), new Member(subscription, Partitions.none(), null, rack));
    }

    List<String> shuffledIds() {
        List<String> ids = new ArrayList<>(members.keySet());
        Collections.shuffle(ids, random);
        return ids;
    }

    /** Returns how many partitions were taken from members. */
    int assign() {
        SortedMap<String, Partitions<UUID>> target =
                PartitionAssignors.BUILT_IN.standard().assign(members, topics);
        int[] taken = {0};
        members.replaceAll((id, member) -> {
            member.before()
                    .forEach((topic, partition) -> taken[0] += target.get(id).contains(topic, partition) ? 0 : 1);
            return new Member(member.subscription(), target.get(id), null, member.rackId());
        });
        return taken[0];
    }

    int mostOfOneTopic() {
        return members.values().stream()
                .map(member -> member.before().byKey().values())
                .flatMap(Collection::stream)
                .mapToInt(Set::size)
                .max()
                .orElse(0);
    }

    boolean isFar(Member member, UUID topic, int partition) {
        return member.rackId() == null || !topics.get(topic).racksOf(partition).contains(member.rackId());
    }

    int inOtherRacks() {
        int[] far = {0};
        members.values()
                .forEach(member -> member.before()
                        .forEach((topic, partition) -> far[0] += isFar(member, topic, partition) ? 1 : 0));
        return far[0];
    }

    int[] loads() {
        return members.values().stream()
                .mapToInt(member -> member.before().size())
                .toArray();
    }
}
