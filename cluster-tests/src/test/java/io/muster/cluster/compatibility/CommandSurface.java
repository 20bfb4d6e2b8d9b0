package io.muster.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs a build's commands with {@code -o json}, and notes their exit codes and the keys and types of what they print. */
final class CommandSurface {
    private static final int WRONG_USAGE = 2;

    /** Scripts compare these keys' values with fixed words. Only the first word is noted. */
    private static final Set<String> WORDS = Set.of("type", "state", "role", "claim", "claimState");

    private final Build build;
    private final Surface surface;
    private final List<String> options;

    /** @param options added to every command */
    CommandSurface(Build build, Surface surface, String... options) {
        this.build = build;
        this.surface = surface;
        this.options = List.of(options);
    }

    /** Repeats a command until it succeeds and prints these texts. A build that lacks the command gets no fact about it. */
    void addOnceDone(String command, String... texts) {
        await(command).atMost(NodeSurface.LIMIT).pollDelay(Duration.ZERO).untilAsserted(() -> {
            Build.Run run = run(command, List.of());
            if (run.exit() != WRONG_USAGE) {
                assertThat(run.exit()).as("%s", run).isZero();
                Stream.of(texts).forEach(text -> assertThat(run.out()).contains(text));
                add(command, run);
            }
        });
    }

    /** Repeats a command until it prints these keys, and notes only them. The others depend on the number of samples so far. */
    void addKeysOnceDone(String command, String... keys) {
        await(command).atMost(NodeSurface.LIMIT).pollDelay(Duration.ZERO).untilAsserted(() -> {
            Build.Run run = run(command, List.of());
            JsonNode printed = new ObjectMapper().readTree(run.out());
            assertThat(keys).as("%s", run).allMatch(printed::hasNonNull);
            Stream.of(keys).forEach(key -> addJson("run " + command, "." + key, printed.get(key)));
        });
    }

    /**
     * Runs a command once, however it ends.
     *
     * @param remark tells apart several runs of one command; may be empty
     * @param arguments further ones that differ from run to run, such as files
     */
    void addOnce(String command, String remark, Object... arguments) throws Exception {
        Build.Run run = run(command, Stream.of(arguments).map(Object::toString).toList());
        if (run.exit() != WRONG_USAGE || remark.equals("wrong usage")) {
            add(remark.isEmpty() ? command : command + " (" + remark + ")", run);
        }
    }

    private Build.Run run(String command, List<String> arguments) throws Exception {
        return build.run(Stream.of(List.of(command.split(" ")), arguments, options, List.of("-o", "json"))
                .flatMap(List::stream)
                .toList());
    }

    private void add(String name, Build.Run run) throws IOException {
        surface.add("run " + name, "exit=" + run.exit());
        if (!run.out().isBlank()) {
            addJson("run " + name, "", new ObjectMapper().readTree(run.out()));
        }
    }

    private void addJson(String subject, String path, JsonNode value) {
        surface.add(subject, path + ":" + value.getNodeType().name().toLowerCase());
        if (value.isArray()) {
            value.forEach(element -> addJson(subject, path + "[]", element));
        } else if (value.isObject()) {
            value.properties().forEach(each -> addJson(subject, path + "." + each.getKey(), each.getValue()));
        } else if (WORDS.contains(path.substring(path.lastIndexOf('.') + 1)) && !path.contains(".disk.")) {
            surface.add(subject, path + "=" + value.asText().split(" ")[0]);
        }
    }
}
