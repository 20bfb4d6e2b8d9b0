package io.muster.core;

import io.muster.core.GroupStory.Scene;
import io.muster.core.collection.Partitions;
import io.muster.core.load.Layout;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.OperatorCommand;
import io.muster.core.value.GroupType;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.PoolChange;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import io.muster.core.value.topic.PartitionRacks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads and plays a story: {@code > step} lines are played, and what followed is written under them; {@code &} joins commands that
 * are decided together.
 */
public abstract class StoryScript {
    private static final String OPERATOR = "ops";

    private final GroupStory story = new GroupStory();
    private final StoryText text;
    private final GroupType type;

    protected StoryScript(GroupType type, StoryText.TypeFormat format) {
        this.type = type;
        this.text = new StoryText(format);
    }

    /** A heartbeat as {@code join|beat|leave|away MEMBER} begins, at this epoch. */
    protected abstract Command heartbeat(List<String> words, Map<String, String> options, int memberEpoch);

    /** A command that only groups of this type are given; {@link IllegalArgumentException} if there is none. */
    protected abstract Command ownCommand(List<String> words);

    public final GroupStory story() {
        return story;
    }

    /** Reads a line that defines something for the steps after it; returns whether it is one. */
    protected boolean define(String line) {
        return false;
    }

    /** A step's scenes, and those that the gateway and the client add by themselves. */
    protected List<Scene> followUp(List<Scene> scenes) {
        return scenes;
    }

    /** Answers the steps {@code explain}, {@code constraints} and {@code what-if}, which need the admin service. */
    public interface Views {
        List<String> show(String view, LeaderSnapshot snapshot, Map<String, String> options);
    }

    /** For a script that asks for no view. */
    public final String play(String script) {
        return play(script, (view, snapshot, options) -> {
            throw new IllegalArgumentException("this script cannot show " + view);
        });
    }

    /** The script again, with what followed each step. */
    public final String play(String script, Views views) {
        StringBuilder out = new StringBuilder();
        for (String line : script.split("\n")) {
            if (line.startsWith("> ")) {
                out.append(line).append('\n');
                linesOf(line.substring(2), views)
                        .forEach(shown -> out.append("  ").append(shown).append('\n'));
            } else if (line.startsWith("#") || line.isBlank() || define(line)) {
                out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    /** {@code quietly STEP} plays a step without writing down what followed. */
    private List<String> linesOf(String step, Views views) {
        List<String> words = List.of(step.split(" "));
        return switch (words.get(0)) {
            case "explain", "constraints", "pools", "what-if" ->
                views.show(words.get(0), story.snapshot(), options(words));
            case "moves" -> moves(story.snapshot().snapshot().layout());
            case "quietly" ->
                linesOf(step.substring("quietly ".length()), views).subList(0, 0);
            default -> text.briefLines(followUp(step(step)));
        };
    }

    /** Where the planner may move each partition or task, and what it must wait for. */
    private static List<String> moves(Layout layout) {
        List<String> lines = new ArrayList<>();
        for (int unit = 0; unit < layout.units().size(); unit++) {
            Layout.Unit own = layout.units().get(unit);
            List<String> takers = new ArrayList<>();
            for (int member = 0; member < layout.members().size(); member++) {
                if (member != own.owner() && layout.mayMove(unit, member)) {
                    takers.add(layout.members().get(member).id());
                }
            }
            String owner = own.owner() == Layout.NOBODY
                    ? "nobody"
                    : layout.members().get(own.owner()).id();
            lines.add(own.id().key() + ":" + own.id().number() + " from " + owner + " to " + takers);
        }
        if (!layout.obstacle().isEmpty()) {
            lines.add("not while " + layout.obstacle());
        }
        return lines;
    }

    private List<Scene> step(String step) {
        List<String> words = List.of(step.split(" "));
        return switch (words.get(0)) {
            case "time" -> story.pass(Long.parseLong(words.get(1)));
            case "connect" -> done(() -> story.connect(words.get(1)));
            case "level" -> done(() -> story.featureLevel(Integer.parseInt(words.get(1))));
            case "old-records" -> done(story::storeAsEarlyReleasesDid);
            case "new-leader" -> story.newLeader();
            case "topics-created" -> done(story::topicsAreCreated);
            case "wall-clock" -> done(() -> story.wallClockJumps(Long.parseLong(words.get(1))));
            case "impatience" -> story.expireWaits();
            case "compute-aside" -> done(story::computeInBackground);
            case "adopt-by-default" -> done(() -> story.adoptByDefault(Boolean.parseBoolean(words.get(1))));
            case "computed" -> story.compute();
            case "custom-assignor" -> done(() -> story.customAssignor(words.get(1)));
            case "upstream" -> story.upstream(words.get(1));
            case "topics" -> topics(words);
            default ->
                story.decide(Stream.of(step.split(" & "))
                        .map(one -> sent(List.of(one.split(" "))))
                        .toList());
        };
    }

    private static List<Scene> done(Runnable step) {
        step.run();
        return List.of();
    }

    /** {@code foo=2} exists, {@code foo=2@a,b+c} with a rack or more for each partition; {@code foo=-} is absent, {@code foo=?} unknown, {@code foo=new} created again. */
    private List<Scene> topics(List<String> words) {
        for (String word : words.subList(1, words.size())) {
            String[] nameAndCount = word.split("=");
            switch (nameAndCount[1]) {
                case "-" -> story.absent(nameAndCount[0]);
                case "new" -> story.recreate(nameAndCount[0]);
                case "?" -> story.forgetTopic(nameAndCount[0]);
                default -> present(nameAndCount[0], nameAndCount[1].split("@"));
            }
        }
        return story.decide(List.of(new InternalCommand.TopicsChanged(GroupStory.GROUP)));
    }

    private void present(String name, String[] countAndRacks) {
        PartitionRacks racks = countAndRacks.length < 2
                ? PartitionRacks.UNKNOWN
                : PartitionRacks.of(Stream.of(countAndRacks[1].split(","))
                        .map(partition -> List.of(partition.split("\\+")))
                        .toList());
        story.topic(name, Integer.parseInt(countAndRacks[0]), racks);
    }

    /** {@code via=CONNECTION [delayed=MILLIS]} names the connection of a member's request, and its time from the gateway to the leader. */
    private Command sent(List<String> words) {
        Map<String, String> options = options(words);
        Command command = command(words);
        return options.containsKey("via")
                ? ((MemberRequest) command)
                        .withConnection(story.connection(
                                options.get("via"), Long.parseLong(options.getOrDefault("delayed", "0"))))
                : command;
    }

    private Command command(List<String> words) {
        String group = GroupStory.GROUP;
        Map<String, String> options = options(words);
        return switch (words.get(0)) {
            case "join", "beat", "leave", "away" ->
                delivered((MemberHeartbeat) heartbeat(words, options, epoch(words, options)), words);
            case "describe" -> new GroupCommand.Describe(group, type);
            case "inspect" -> new OperatorCommand.Inspect(group);
            case "read-configs" -> new GroupCommand.DescribeConfigs(group);
            case "try-adoption" -> new GroupCommand.TryAdoption(group);
            case "config" -> config(words.get(1));
            case "classic-leave" ->
                new GroupCommand.RemoveMembers(group, List.of(new GroupCommand.MemberKey(words.get(1), "")), false);
            case "remove" ->
                new GroupCommand.RemoveMembers(
                        group,
                        List.of(new GroupCommand.MemberKey(
                                words.get(1).equals("-") ? "" : words.get(1), options.getOrDefault("i", ""))),
                        true);
            case "freeze" ->
                new OperatorCommand.Freeze(
                        group,
                        Integer.parseInt(words.get(1)),
                        words.contains("keep-lost"),
                        options.getOrDefault("note", ""));
            case "thaw" -> new OperatorCommand.Thaw(group);
            case "pause" -> new OperatorCommand.Pause(group, scope(words.get(1)), request(options));
            case "resume" -> new OperatorCommand.Resume(group, scope(words.get(1)), OPERATOR);
            case "drain" -> new OperatorCommand.Drain(group, selector(words, options), request(options));
            case "undrain" -> new OperatorCommand.Undrain(group, selector(words, options), OPERATOR);
            case "pool" -> pool(words, options);
            case "renew-pools" ->
                new OperatorCommand.RenewPools(group, Integer.parseInt(words.get(1)), committed(options));
            case "stall" ->
                new OperatorCommand.RepairStall(
                        group,
                        story.group().typed().groupEpoch(),
                        new UnitId(words.get(1), Integer.parseInt(words.get(2))),
                        17,
                        90_000,
                        "It has stalled.",
                        Set.of(options.getOrDefault("stuck", "")),
                        Partitions.none());
            case "delete-pool" -> new OperatorCommand.DeletePool(group, words.get(1), OPERATOR);
            case "seek" -> seek(words);
            case "force-seek" ->
                new OperatorCommand.ControlSeek(
                        group, words.get(1), OperatorCommand.ControlSeek.Action.FORCE, OPERATOR);
            case "cancel-seek" ->
                new OperatorCommand.ControlSeek(
                        group, words.get(1), OperatorCommand.ControlSeek.Action.CANCEL, OPERATOR);
            case "shorten" -> new GroupCommand.ShortenSession(group, words.get(1));
            case "closed" -> new GroupCommand.ConnectionClosed(group, words.get(1));
            case "reset-offsets" ->
                new GroupCommand.OffsetsReset(group, OPERATOR, List.of(new OffsetMove(words.get(1), 0, 10, 0)), 0);
            case "delete" -> new GroupCommand.Delete(group);
            case "delete-offsets" -> new CommitCommand.AdmitDelete(group, words.get(1), Set.of(words.get(2)));
            case "commit" -> commit(words, options);
            case "first-commit" ->
                CommitCommand.Admit.exclusive(
                        group,
                        words.get(1),
                        Set.of(new CommitCommand.TopicPartition(words.get(2), Integer.parseInt(words.get(3)))));
            case "fetch" -> new CommitCommand.AdmitFetch(group, words.get(1), Integer.parseInt(words.get(2)));
            case "settled" -> new CommitCommand.Settled(group, words.get(1), false);
            case "release" -> new GroupCommand.Release(group);
            default -> ownCommand(words);
        };
    }

    /** With the word {@code short}, the heartbeat is from a client that may get short intervals. */
    private static Command delivered(MemberHeartbeat heartbeat, List<String> words) {
        return words.contains("short")
                ? heartbeat.withDelivery(new MemberHeartbeat.Delivery(MemberRequest.Connection.UNKNOWN, false, 100))
                : heartbeat;
    }

    /** The epoch that the member was told last, unless the step says another. */
    protected final int epoch(List<String> words, Map<String, String> options) {
        return switch (words.get(0)) {
            case "join" -> MemberHeartbeat.JOIN_EPOCH;
            case "leave" -> MemberHeartbeat.LEAVE_EPOCH;
            case "away" -> MemberHeartbeat.TEMPORARY_LEAVE_EPOCH;
            default ->
                options.containsKey("epoch") ? Integer.parseInt(options.get("epoch")) : text.epochOf(words.get(1));
        };
    }

    protected static Map<String, String> options(List<String> words) {
        Map<String, String> options = new HashMap<>();
        words.stream()
                .filter(word -> word.contains("="))
                .forEach(word ->
                        options.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1)));
        return options;
    }

    /** Partition 0 of foo is committed at the offset in {@code at=}, and partition 1 ten later. */
    private static SortedMap<UnitId, Long> committed(Map<String, String> options) {
        SortedMap<UnitId, Long> offsets = new TreeMap<>();
        Optional.ofNullable(options.get("at"))
                .map(Long::valueOf)
                .ifPresent(at -> offsets.putAll(Map.of(new UnitId("foo", 0), at, new UnitId("foo", 1), at + 10)));
        return offsets;
    }

    private static Command pool(List<String> words, Map<String, String> options) {
        Function<String, Optional<String>> option = name -> Optional.ofNullable(options.get(name));
        PoolChange change = new PoolChange(
                words.get(1),
                option.apply("client"),
                option.apply("i"),
                option.apply("rack"),
                option.apply("host"),
                option.apply("share").map(percent -> 100 * Integer.parseInt(percent)),
                option.apply("topic").map(StoryScript::scope),
                option.apply("strict").map(Boolean::valueOf),
                option.apply("warm-up").map(Boolean::valueOf));
        return new OperatorCommand.SetPool(GroupStory.GROUP, change, OPERATOR, committed(options));
    }

    /** {@code seek ID PARTITIONS KIND VALUE [force] [expect=OFFSET] [drop=COUNT]}. */
    private static Command seek(List<String> words) {
        SeekPosition position = new SeekPosition(SeekPosition.Kind.valueOf(words.get(3)), Long.parseLong(words.get(4)));
        List<SeekGuard.ExpectedOffset> expected = new ArrayList<>();
        Map<String, String> options = options(words);
        if (options.containsKey("expect")) {
            scope(words.get(2))
                    .partitions()
                    .forEach((topic, number) -> expected.add(
                            new SeekGuard.ExpectedOffset(topic, number, Long.parseLong(options.get("expect")))));
        }
        return new OperatorCommand.StartSeek(
                GroupStory.GROUP,
                new SeekRequest(
                        words.get(1),
                        scope(words.get(2)).partitions(),
                        position,
                        words.contains("force"),
                        OPERATOR,
                        "",
                        new SeekGuard(expected, Long.parseLong(options.getOrDefault("drop", "0"))),
                        0));
    }

    /** {@code all}, or {@code foo;bar:0,1} for a topic and two partitions of another. */
    private static PartitionScope scope(String text) {
        TreeSet<String> topics = new TreeSet<>();
        Map<String, List<Integer>> partitions = new TreeMap<>();
        for (String part : text.split(";")) {
            String[] topicAndNumbers = part.split(":");
            if (topicAndNumbers.length == 1) {
                topics.add(part);
            } else {
                partitions.put(
                        topicAndNumbers[0],
                        Stream.of(topicAndNumbers[1].split(","))
                                .map(Integer::valueOf)
                                .toList());
            }
        }
        return new PartitionScope(text.equals("all"), topics, Partitions.copyOf(partitions));
    }

    /** {@code NAME [host=ADDRESS]}; the name may be {@code -}. */
    private static MemberSelector selector(List<String> words, Map<String, String> options) {
        return new MemberSelector(words.get(1).equals("-") ? "" : words.get(1), options.getOrDefault("host", ""));
    }

    /** {@code [for=MILLIS] [note=TEXT]}. */
    private static ConstraintRequest request(Map<String, String> options) {
        return new ConstraintRequest(
                OPERATOR, Long.parseLong(options.getOrDefault("for", "0")), options.getOrDefault("note", ""));
    }

    private static Command config(String setting) {
        String[] nameAndValue = setting.split("=");
        TreeMap<String, Optional<String>> changes = new TreeMap<>();
        changes.put(nameAndValue[0], Stream.of(nameAndValue).skip(1).findFirst());
        return new GroupCommand.AlterConfigs(GroupStory.GROUP, changes, false);
    }

    /** {@code commit ID MEMBER EPOCH TOPIC PARTITION [txn=TRANSACTIONAL_ID]}; the member may be {@code -}. */
    private static Command commit(List<String> words, Map<String, String> options) {
        return new CommitCommand.Admit(
                GroupStory.GROUP,
                words.get(1),
                MemberRequest.Connection.justOpened(words.get(2)),
                new CommitCommand.Committer(
                        words.get(2).equals("-") ? "" : words.get(2),
                        options.getOrDefault("i", ""),
                        Integer.parseInt(words.get(3)),
                        options.getOrDefault("txn", "")),
                options.containsKey("txn") ? CommitCommand.Kind.TRANSACTIONAL : CommitCommand.Kind.PLAIN,
                9,
                Set.of(new TopicPartition(words.get(4), Integer.parseInt(words.get(5)))));
    }

    /** The rebalance timeout of a heartbeat, milliseconds; -1 if it says none. */
    protected static int timeout(List<String> words, Map<String, String> options) {
        String timeout = options.get("timeout");
        if (timeout != null) {
            return Integer.parseInt(timeout);
        }
        return words.get(0).equals("join") ? 60_000 : -1;
    }
}
