package io.muster.core.consumer;

import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The steps of classic members in stories. {@code classic-join MEMBER [new] [owns=foo:0,1] [i=INSTANCE] [name=value ...]},
 * {@code classic-sync MEMBER} and {@code classic-beat MEMBER} are their requests.
 */
final class ClassicSteps {
    private static final ClientInfo CLIENT = new ClientInfo("old", "/10.0.0.2");

    private ClassicSteps() {}

    /** @param generation the one that the member was told last, unless the step says another */
    static Command command(List<String> words, Map<String, String> options, int generation) {
        ClassicCommand.Sender sender = new ClassicCommand.Sender(GroupStory.GROUP, words.get(1), options.get("i"));
        String type = options.getOrDefault("type", ClassicCommand.CONSUMER_PROTOCOL);
        return switch (words.get(0)) {
            case "classic-join" ->
                new ClassicCommand.Join(
                        sender,
                        words.contains("new"),
                        !words.contains("before-v4"),
                        CLIENT,
                        type,
                        subscription(options));
            case "classic-sync" -> new ClassicCommand.Sync(sender, generation, type, options.get("protocol"));
            case "classic-beat" -> new ClassicCommand.Heartbeat(sender, generation);
            default -> throw new IllegalArgumentException("no such step: " + words);
        };
    }

    /** A member on the brokers: {@code MEMBER has=foo:0,1}, with the options of a join. */
    static ClassicGroup.Member member(String memberId, Map<String, String> options) {
        return new ClassicGroup.Member(
                memberId,
                options.get("i"),
                CLIENT,
                subscription(options),
                partitions(options.getOrDefault("has", "none")));
    }

    /** {@code foo:0,1;bar:0} or {@code none}. */
    static Partitions<String> partitions(String text) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (String part : text.equals("none") ? new String[0] : text.split(";")) {
            String[] topicAndNumbers = part.split(":");
            byTopic.put(
                    topicAndNumbers[0],
                    Stream.of(topicAndNumbers[1].split(","))
                            .map(Integer::valueOf)
                            .toList());
        }
        return Partitions.copyOf(byTopic);
    }

    private static ClassicSubscription subscription(Map<String, String> options) {
        ClassicProfile profile = new ClassicProfile(
                Integer.parseInt(options.getOrDefault("session", "30000")),
                List.of(options.getOrDefault("protocols", "range").split(",")),
                Integer.parseInt(options.getOrDefault("version", "3")),
                ClassicProfile.Role.valueOf(options.getOrDefault("role", "UNKNOWN")));
        return new ClassicSubscription(
                profile,
                Integer.parseInt(options.getOrDefault("timeout", "20000")),
                List.of(options.getOrDefault("topics", "foo").split(",")),
                null,
                partitions(options.getOrDefault("owns", "none")));
    }
}
