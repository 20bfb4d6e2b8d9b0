package io.muster.core.consumer;

import io.muster.core.Cost;
import io.muster.core.GroupEngine;
import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Effect;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** A claimed consumer group for large inputs. Unlike {@link GroupStory} it decides only once, and counts what that costs. */
final class MeteredConsumers {
    static final ClientInfo CLIENT = new ClientInfo("c", "/h");

    private static final CoordinatorConfig CONFIG = CoordinatorConfig.defaults("blue");

    private final GroupEngine engine;
    private TopicCatalogue topics = TopicCatalogue.EMPTY;
    private Group group;
    private LeaderMemory memory;
    private Cost cost = Cost.NONE;

    /** Begins with one member, which subscribes to nothing. */
    MeteredConsumers() {
        engine = GroupEngine.create();
        GroupStory story = new GroupStory();
        story.decide(List.of(join("first", List.of(), null)));
        group = story.group();
        memory = story.memory();
    }

    static ConsumerHeartbeat join(String memberId, List<String> names, String pattern) {
        return new ConsumerHeartbeat(sender(memberId, 0, null), names, pattern, null, Partitions.none());
    }

    static MemberHeartbeat.Sender sender(String memberId, int epoch, String rackId) {
        return new MemberHeartbeat.Sender(GroupStory.GROUP, memberId, epoch, null, rackId, 60_000, CLIENT, 1);
    }

    static ClassicCommand.Join classicJoin(String memberId, List<String> names, List<String> protocols) {
        return new ClassicCommand.Join(
                new ClassicCommand.Sender(GroupStory.GROUP, memberId, null),
                false,
                true,
                CLIENT,
                ClassicCommand.CONSUMER_PROTOCOL,
                new ClassicSubscription(
                        new ClassicProfile(45_000, protocols, 3), 60_000, names, null, Partitions.none()));
    }

    static Command matches(String pattern, Collection<String> names) {
        return new ConsumerCommand.PatternsResolved(
                GroupStory.GROUP, new TreeMap<>(Map.of(pattern, new TreeSet<>(names))));
    }

    void createTopics(Collection<String> names, int partitions) {
        Map<String, TopicCatalogue.Knowledge> created = new TreeMap<>();
        names.forEach(name ->
                created.put(name, new TopicCatalogue.Present(new TopicInfo(name, GroupStory.idOf(name), partitions))));
        topics = topics.with(created);
    }

    void fillWatch() {
        topics = topics.withWatchFull(true);
    }

    /** Applies a record that no decision has checked, as an earlier release may have stored it. */
    void store(GroupRecord record) {
        group = engine.evolve(group, record);
    }

    ConsumerMembers members() {
        return ConsumerGroup.of(group).members();
    }

    /** The cost of all decisions and targets since the last call. */
    Cost takeCost() {
        Cost taken = cost;
        cost = Cost.NONE;
        return taken;
    }

    /** Decides without waiting for topics, and computes a large target at once. */
    Response send(Command command) {
        List<Decision> decisions = new ArrayList<>();
        cost = cost.plus(Cost.of(() -> {
            decisions.add(decide(command));
            for (Effect effect : decisions.get(0).effects()) {
                if (effect instanceof Effect.ComputeTarget aside) {
                    decide(new InternalCommand.TargetComputed(
                            GroupStory.GROUP, Optional.of(aside.computation().compute())));
                }
            }
            group.typed().topicsOfInterest();
        }));
        return decisions.get(0).replies().get(0).response();
    }

    private Decision decide(Command command) {
        Decision decision = engine.decide(
                group,
                List.of(new Arrival(command, 1_000_000, "fresh", false)),
                new DecisionContext(1_000_000, topics, CONFIG, memory));
        group = decision.after();
        memory = decision.memory();
        return decision;
    }
}
