package io.muster.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Named hosts on one switch, each a network namespace with no route or name service to the outside. */
final class HostNetwork implements AutoCloseable {
    private static final String SWITCH = "switch";
    private static final int HOSTS_FILE_BYTES = 1000;

    /** Runs when its input ends, so also if this JVM is killed. */
    private static final String CLEAN_UP = """
            cat
            for path in /run/netns/"$0"*; do
              ip netns pids "${path##*/}" | xargs -r kill -KILL
              ip netns del "${path##*/}"
            done
            """;

    private static final String USE_OWN_NAMES =
            "for file in hosts nsswitch.conf; do mount --bind \"$0/$file\" /etc/$file; done; exec \"$@\"";

    private final String prefix = "muster-" + UUID.randomUUID().toString().substring(0, 8) + "-";
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();
    private final Path etc;
    private final Process cleaner;
    private int lastNumber;

    /** A command's exit code, and its output with its errors. */
    record CommandResult(int exit, String output) {
        String orThrow() {
            assertThat(exit).as(output).isZero();
            return output;
        }
    }

    HostNetwork(Path directory) throws IOException {
        etc = Files.createDirectories(directory.resolve("etc"));
        Files.writeString(etc.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
        cleaner = new ProcessBuilder("setsid", "--wait", "sh", "-c", CLEAN_UP, prefix)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        ip("netns add " + prefix + SWITCH);
        onSwitch("link add br0 up type bridge");
    }

    /** Adds a host at a new address. An earlier host of that name loses its cable. */
    void plugIn(String host) throws IOException {
        if (numbers.put(host, ++lastNumber) != null) {
            onSwitch("link del " + host);
        }
        String namespace = namespace(host);
        ip("netns add " + namespace);
        onSwitch("link add " + host + " type veth peer name eth0 netns " + namespace);
        onSwitch("link set " + host + " master br0 up");
        ip("-n " + namespace + " addr add " + address(host) + "/24 dev eth0");
        ip("-n " + namespace + " link set eth0 up");
        ip("-n " + namespace + " link set lo up");
        publishNames();
    }

    /** Overwrites the file in place, because running processes have it mounted and must never find it empty. */
    private void publishNames() throws IOException {
        StringBuilder text = new StringBuilder(
                "127.0.0.1 localhost " + execute(List.of("uname", "-n")).orThrow());
        numbers.keySet().forEach(host -> text.append(address(host) + " " + host + "\n"));
        text.append("\n".repeat(HOSTS_FILE_BYTES - text.length()));
        Files.writeString(etc.resolve("hosts"), text, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    String address(String host) {
        return "10.213.7." + numbers.get(host);
    }

    /** The host falls silent without closing a connection. */
    void disconnect(String host) throws IOException {
        onSwitch("link set " + host + " down");
    }

    /** Drops the packets of one direction. */
    void drop(String from, String to) throws IOException {
        filter(from, to, "drop");
    }

    void reject(String from, String to) throws IOException {
        filter(from, to, "meta l4proto tcp reject with tcp reset");
    }

    private void filter(String from, String to, String action) throws IOException {
        run(
                        to,
                        "nft",
                        "add table ip cuts; add chain ip cuts input { type filter hook input priority 0; };"
                                + " add rule ip cuts input ip saddr " + address(from) + " " + action)
                .orThrow();
    }

    void cut(String host, List<String> others) throws IOException {
        for (String other : others) {
            drop(host, other);
            drop(other, host);
        }
    }

    void repair() throws IOException {
        for (String host : numbers.keySet()) {
            run(host, "nft", "flush ruleset").orThrow();
            onSwitch("link set " + host + " up");
        }
    }

    /** A command that becomes the given one on this host. */
    List<String> on(String host, List<String> command) {
        return Stream.concat(
                        Stream.of("ip", "netns", "exec", namespace(host), "sh", "-ec", USE_OWN_NAMES, etc.toString()),
                        command.stream())
                .toList();
    }

    CommandResult run(String host, String... command) throws IOException {
        return execute(on(host, List.of(command)));
    }

    /** Starts a JVM with the tests' class path, as cheaply as possible. */
    ChildProcess startJava(String host, Path log, String logLevel, List<String> mainAndArgs) {
        return ChildProcess.start(
                new ChildProcess.Surroundings(on(host, List.of()), Map.of()),
                host,
                log,
                List.of(
                        "-Xms256m",
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-Dlogback.configurationFile=hosts/logback.xml",
                        "-Dlevel=" + logLevel),
                System.getProperty("java.class.path"),
                mainAndArgs);
    }

    static CommandResult execute(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandResult(process.onExit().join().exitValue(), output);
    }

    private String namespace(String host) {
        return prefix + host + "-" + numbers.get(host);
    }

    private void onSwitch(String arguments) throws IOException {
        ip("-n " + prefix + SWITCH + " " + arguments);
    }

    private static void ip(String arguments) throws IOException {
        execute(List.of(("ip " + arguments).split(" "))).orThrow();
    }

    /** Kills the processes of all hosts, and removes the hosts. */
    @Override
    public void close() throws IOException {
        cleaner.getOutputStream().close();
        cleaner.onExit().join();
    }
}
