package io.muster.core.consumer;

import io.muster.core.GroupStory;
import io.muster.core.StoryScript;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.OperatorCommand;
import io.muster.core.value.GroupType;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays stories of consumer groups. {@code join|beat|leave|away MEMBER [topics=foo,bar] [owns=foo:0,1;bar:0] [i=INSTANCE]
 * [name=value ...]} is a heartbeat, with the epoch that the member was told last.
 */
public final class ConsumerStoryScript extends StoryScript {
    public ConsumerStoryScript() {
        super(GroupType.CONSUMER, new ConsumerStoryFormat());
    }

    @Override
    protected Command ownCommand(List<String> words) {
        if (words.get(0).equals("matches")) {
            return matches(words);
        }
        Map<String, String> options = options(words);
        if (words.get(0).equals("balance")) {
            return balance(options);
        }
        return ClassicSteps.command(words, options, epoch(words, options));
    }

    /** {@code brokers GENERATION [rebalancing] | MEMBER has=foo:0 | ...} puts a classic group upstream. */
    @Override
    protected boolean define(String line) {
        if (!line.startsWith("brokers ")) {
            return false;
        }
        List<List<String>> parts = Stream.of(line.split(" \\| "))
                .map(part -> List.of(part.split(" ")))
                .toList();
        List<ClassicGroup.Member> members = parts.stream()
                .skip(1)
                .map(words -> ClassicSteps.member(words.get(0), options(words)))
                .toList();
        story().occupy(new ClassicGroup(
                Integer.parseInt(parts.get(0).get(1)), parts.get(0).contains("rebalancing"), members));
        return true;
    }

    /** {@code balance [weights=foo:300,50;bar:50] [capacities=m1:50] [moves=foo:0:m1:m2;...] [epoch=SAMPLED]} is the sampler's plan. */
    private Command balance(Map<String, String> options) {
        TreeMap<String, List<Integer>> weights = new TreeMap<>();
        parts(options, "weights")
                .forEach(part -> weights.put(
                        part[0],
                        Stream.of(part[1].split(",")).map(Integer::valueOf).toList()));
        TreeMap<String, Integer> capacities = new TreeMap<>();
        parts(options, "capacities").forEach(part -> capacities.put(part[0], Integer.valueOf(part[1])));
        List<LoadMove> moves = parts(options, "moves")
                .map(part -> new LoadMove(new UnitId(part[0], Integer.parseInt(part[1])), part[2], part[3]))
                .toList();
        int epoch = options.containsKey("epoch")
                ? Integer.parseInt(options.get("epoch"))
                : story().group().typed().groupEpoch();
        return new OperatorCommand.BalanceLoad(
                GroupStory.GROUP, epoch, new LoadPlan(new LoadWeights(weights, capacities), moves), "one is behind");
    }

    private static Stream<String[]> parts(Map<String, String> options, String name) {
        return Stream.ofNullable(options.get(name))
                .flatMap(value -> Stream.of(value.split(";")))
                .map(part -> part.split(":"));
    }

    /** {@code matches PATTERN foo,bar} is what a gateway found for a pattern. */
    private static Command matches(List<String> words) {
        TreeMap<String, SortedSet<String>> found = new TreeMap<>();
        found.put(
                words.get(1),
                new TreeSet<>(words.size() > 2 ? List.of(words.get(2).split(",")) : List.of()));
        return new ConsumerCommand.PatternsResolved(GroupStory.GROUP, found);
    }

    @Override
    protected Command heartbeat(List<String> words, Map<String, String> options, int memberEpoch) {
        String memberId = words.get(1);
        String topics = options.get("topics");
        boolean ownsNothing = words.get(0).equals("join") && !options.containsKey("owns");
        ConsumerHeartbeat heartbeat = new ConsumerHeartbeat(
                new Sender(
                        GroupStory.GROUP,
                        memberId.equals("-") ? "" : memberId,
                        memberEpoch,
                        options.get("i"),
                        options.get("rack"),
                        timeout(words, options),
                        new ClientInfo(options.getOrDefault("client", "client"), "/10.0.0.1"),
                        options.containsKey("version") ? Integer.parseInt(options.get("version")) : 1),
                topics == null ? null : topics.equals("none") ? List.of() : List.of(topics.split(",")),
                options.get("regex"),
                options.get("assignor"),
                ownsNothing ? Partitions.none() : partitions(options.get("owns")));
        return options.containsKey("repeated") ? heartbeat.asRepeatedKeepAlive() : heartbeat;
    }

    private static @Nullable Partitions<UUID> partitions(@Nullable String words) {
        if (words == null) {
            return null;
        }
        Map<UUID, SortedSet<Integer>> partitions = new TreeMap<>();
        ClassicSteps.partitions(words)
                .byKey()
                .forEach((topic, numbers) -> partitions.put(GroupStory.idOf(topic), numbers));
        return Partitions.copyOf(partitions);
    }
}
