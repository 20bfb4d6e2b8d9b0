package io.muster.admin.health;

import io.muster.core.GroupSnapshot;
import io.muster.core.collection.Partitions;
import io.muster.core.value.GroupState;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Clients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Turns a group at the brokers into the consumer group that it would be in Muster, so that the same code can measure its load and preview changes. Such a
 * stand-in is never stored.
 */
public final class StandIns {
    public static final String ABOUT_STREAMS =
            "This counts partitions, where Muster would move whole tasks after a warm-up.";

    /** Limits the gaps in partition numbers. A classic client may assign any number, and every partition below the highest one costs memory. */
    private static final int MAX_UNASSIGNED = 10_000;

    private static final String RANGE = "range";

    private StandIns() {}

    /** Returns the stand-in, or empty unless the group is stable and its members have partitions. The cost is O(members + partitions + subscriptions). */
    public static Optional<GroupSnapshot> of(GroupSnapshot absent, GroupDetails group) {
        PartitionOwners owners = new PartitionOwners(group, List.of());
        Partitions<String> all = owners.partitions().filter((topic, number) -> number >= 0);
        long highest = all.byKey().values().stream().mapToLong(SortedSet::last).sum();
        if (!isPossible(group) || all.isEmpty() || highest > all.size() + MAX_UNASSIGNED) {
            return Optional.empty();
        }
        Map<String, TopicCatalogue.Knowledge> topics = new HashMap<>();
        all.byKey()
                .forEach((topic, numbers) -> topics.put(
                        topic,
                        new TopicCatalogue.Present(
                                new TopicInfo(topic, TopicInfo.derivedId(topic), numbers.last() + 1))));
        Map<String, Map<String, List<Integer>>> shares = new HashMap<>();
        all.forEach((topic, number) -> shares.computeIfAbsent(
                        owners.of(topic, number).getMemberId(), id -> new HashMap<>())
                .computeIfAbsent(topic, name -> new ArrayList<>())
                .add(number));
        List<ClassicGroup.Member> members = group.getMembersList().stream()
                .map(member -> member(
                        member,
                        Partitions.copyOf(shares.getOrDefault(member.getMemberId(), Map.of())),
                        topics.keySet()))
                .toList();
        boolean isRange = isStreams(group)
                ? areCoPartitioned(all, owners)
                : group.getAssignor().equals(RANGE);
        return Optional.of(absent.standIn(
                new ClassicGroup(1, false, members), isRange ? RANGE : "uniform", new TopicCatalogue(topics)));
    }

    public static boolean isPossible(GroupDetails group) {
        return group.getState().equals(GroupState.STABLE.name())
                && group.getMembersList().stream()
                        .anyMatch(member -> member.getCurrent().getPartitionsCount()
                                        + member.getCurrent().getActiveCount()
                                > 0);
    }

    /** Returns why a group has no stand-in, worded as the end of a sentence. */
    public static String whyNone(GroupDetails group) {
        if (group.getMembersCount() == 0) {
            return "it has no members";
        }
        return group.getState().equals(GroupState.STABLE.name())
                ? "its members have no partitions at the brokers"
                : "it is not stable";
    }

    public static boolean isStreams(GroupDetails group) {
        return group.getMigration().getClients() == Clients.CLIENTS_STREAMS;
    }

    /** Adds a caveat to the moves proposed for a Streams group, because its stand-in has partitions instead of tasks. */
    public static GroupLoad qualified(GroupLoad load, GroupDetails group) {
        return isStreams(group) && load.getMovesCount() > 0
                ? load.toBuilder().setText(load.getText() + " " + ABOUT_STREAMS).build()
                : load;
    }

    /** Whether topics with the same number of partitions have the same owners, as the sources of a join do. */
    private static boolean areCoPartitioned(Partitions<String> all, PartitionOwners owners) {
        Map<Integer, List<String>> bySize = new HashMap<>();
        return all.byKey().entrySet().stream().allMatch(topic -> {
            List<String> ids = topic.getValue().stream()
                    .map(number -> owners.of(topic.getKey(), number).getMemberId())
                    .toList();
            return bySize.computeIfAbsent(ids.size(), size -> ids).equals(ids);
        });
    }

    /** Converts a member. One that names no topics uses a pattern or a topology, and counts as subscribed to all of the group's topics. */
    private static ClassicGroup.Member member(
            GroupDetails.Member member, Partitions<String> assigned, Set<String> topics) {
        Stream<String> subscribed = member.getSubscribedTopicNamesCount() == 0
                ? topics.stream()
                : Stream.concat(
                        member.getSubscribedTopicNamesList().stream().filter(topics::contains),
                        assigned.byKey().keySet().stream());
        return new ClassicGroup.Member(
                member.getMemberId(),
                member.hasInstanceId() ? member.getInstanceId() : null,
                new ClientInfo(member.getClientId(), member.getClientHost()),
                new ClassicSubscription(
                        new ClassicProfile(0, List.of(), 0), 0, subscribed.toList(), null, Partitions.none()),
                assigned);
    }
}
