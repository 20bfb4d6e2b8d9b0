package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.muster.cli.CommandRun;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the commands of the chart's pod muster-0 without Kubernetes. Its paths move into a directory, and its addresses to loopback. */
final class LocalPod implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(1);

    private static final String NAME = "muster-0";
    private static final List<String> ENTRYPOINT = List.of("muster");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final Pattern PORT = Pattern.compile("\\b(7070|7071|9092|9190)\\b");

    private final Path root;
    private final Map<String, String> ports = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Process container;

    LocalPod(Path root, Secret config) throws IOException {
        this.root = root;
        Path etc = Files.createDirectories(root.resolve("etc/muster"));
        CommandRun.of("certs --out %s --node tls-secret=127.0.0.1", etc).assertSucceeded();
        Files.createDirectory(etc.resolve("tls"));
        String gateway = "gateway:\n  listenHost: 127.0.0.1\n  bootstrapPort: " + TestPorts.findOne();
        Files.writeString(
                Files.createDirectory(etc.resolve("config")).resolve(NAME + ".yaml"),
                local(config.getStringData().get(NAME + ".yaml")).replace("gateway:", gateway));
        environment.put("PATH", Built.DISTRIBUTION.resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("MUSTER_CACHE", "");
    }

    /** Ends the running container with SIGTERM, and starts this pod on the same volume. */
    void replace(PodSpec pod) throws IOException {
        if (container != null) {
            assertThat(container.isAlive()).as(log()).isTrue();
            container.destroy();
            assertThat(container.onExit()).succeedsWithin(LIMIT);
        }
        run(commandOf(pod.getInitContainers().get(0)));
        Container main = pod.getContainers().get(0);
        for (EnvVar variable : main.getEnv()) {
            environment.put(variable.getName(), variable.getValue() == null ? NAME : local(variable.getValue()));
        }
        container = start(commandOf(main), "container.log");
    }

    /** As {@code kubectl exec}. The command must succeed. */
    String exec(String command) throws IOException {
        return run(Stream.of("sh", "-c", command));
    }

    String log() throws IOException {
        return Files.readString(root.resolve("container.log"));
    }

    void awaitLog(String text) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(log()).contains(text));
    }

    @Override
    public void close() {
        if (container != null) {
            container.descendants().forEach(ProcessHandle::destroyForcibly);
            container.destroyForcibly().onExit().join();
        }
    }

    private static Stream<String> commandOf(Container container) {
        List<String> command = container.getCommand().isEmpty() ? ENTRYPOINT : container.getCommand();
        return Stream.concat(command.stream(), container.getArgs().stream());
    }

    private String run(Stream<String> command) throws IOException {
        int exit = start(command, "exec.log").onExit().join().exitValue();
        String output = Files.readString(root.resolve("exec.log"));
        assertThat(exit).as(output).isZero();
        return output;
    }

    /** Goes through {@code env}, because Java would search its own PATH. */
    private Process start(Stream<String> command, String log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("env"), command.map(this::local))
                        .toList())
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve(log).toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private String local(String text) {
        String expanded = VARIABLE.matcher(text).replaceAll(name -> environment.get(name.group(1)));
        return PORT.matcher(expanded)
                .replaceAll(port -> ports.computeIfAbsent(port.group(), any -> Integer.toString(TestPorts.findOne())))
                .replaceAll("[\\w.-]+\\.cluster\\.local|0\\.0\\.0\\.0|kafka(?=:)", "127.0.0.1")
                .replaceAll("/etc/muster|/var/lib/muster", root + "$0");
    }
}
