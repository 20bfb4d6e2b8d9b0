package io.muster.cli.quickstart;

import io.muster.cli.quickstart.QuickstartLayout.NodeLayout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Everything on one machine: Kafka, three nodes with gateways, and a word-count application. */
@Command(
        name = "quickstart",
        footer = {"%nExamples:", "  muster quickstart", "  muster quickstart --no-demo --port 19092"},
        description =
                "Runs Apache Kafka, three Muster nodes and a word-count application on this machine, and kills the leader once.")
public final class QuickstartCommand implements Callable<Integer> {
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration ROUND_LIMIT = Duration.ofSeconds(5);
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(5);

    @Option(
            names = "--port",
            defaultValue = "9092",
            description =
                    "Bootstrap port of the first gateway, which also uses the next port. The other two follow in steps of ten. Default: ${DEFAULT-VALUE}")
    private int port;

    @Option(
            names = "--data",
            description = "Directory to keep everything in. Default: a temporary one, removed at the end.")
    private @Nullable Path data;

    @Option(
            names = "--kafka",
            description = "Version of the broker: 4.4, or 3.9, which Maven fetches (45 MB). Default: ${DEFAULT-VALUE}")
    private KafkaRelease release = KafkaRelease.V4_4;

    @Option(names = "--no-demo", description = "Leave the word-count application out, and kill no node.")
    private boolean noDemo;

    @Option(
            names = "--secure",
            description = "Make a private CA, and use TLS for clients and mutual TLS for nodes and admin commands.")
    private boolean secure;

    @Option(
            names = "--once",
            description = "End after the demo; with 1 if the counts are wrong or the application noticed the kill.")
    private boolean once;

    @Spec
    private @Nullable CommandSpec spec;

    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Waiter waiter = new Waiter(this::isStopRequested, WAIT_LIMIT);

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (once && noDemo) {
            err().println("muster quickstart: --once runs the demo, so it cannot be combined with --no-demo");
            return ExitCode.USAGE;
        }
        Path directory = directory();
        Thread hook = new Thread(this::stopAndWait, "quickstart-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            run(directory);
            return 0;
        } catch (QuickstartException e) {
            err().println("muster quickstart: " + e.getMessage());
            return 1;
        } finally {
            if (data == null) {
                deleteTree(directory);
            }
            stopped.countDown();
        }
    }

    private Path directory() throws IOException {
        Path directory = data == null ? Files.createTempDirectory("muster-quickstart") : data;
        Files.createDirectories(directory);
        return directory.toAbsolutePath();
    }

    /** Ctrl-C and SIGTERM: the main thread ends what it started, and the virtual machine waits for it. */
    private void stopAndWait() {
        stopRequested.countDown();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isStopRequested() {
        return stopRequested.getCount() == 0;
    }

    private void run(Path directory) throws QuickstartException, IOException, InterruptedException {
        QuickstartLayout layout = QuickstartLayout.of(directory, port, secure);
        QuickstartFile.forget(directory);
        layout.security().prepare(layout.nodes());
        QuickstartMode mode = new QuickstartMode(data != null, !noDemo);
        out().println("Starting Apache Kafka " + release + " and three Muster nodes in " + directory + " ...");
        out().flush();
        try (QuickstartKafka kafka = QuickstartKafka.start(
                        release, directory.resolve("kafka"), layout.kafkaPort(), layout.controllerPort(), mode);
                QuickstartNodes nodes = QuickstartNodes.start(layout, kafka.bootstrap(), mode);
                QuickstartAdmin admin = new QuickstartAdmin(layout)) {
            kafka.awaitReady(waiter);
            nodes.awaitReady(waiter);
            QuickstartCluster cluster = new QuickstartCluster(layout, kafka, nodes, admin);
            if (noDemo) {
                announce(cluster);
                stopRequested.await();
            } else {
                runDemo(cluster);
            }
        }
    }

    private void runDemo(QuickstartCluster cluster) throws QuickstartException, IOException, InterruptedException {
        QuickstartLayout layout = cluster.layout();
        try (WordCountDemo demo =
                new WordCountDemo(layout.clientProperties(), layout.directory().resolve("streams"))) {
            demo.start();
            QuickstartTour tour = new QuickstartTour(cluster, demo, waiter, out());
            if (once) {
                QuickstartFile.of(layout, cluster.kafka(), cluster.nodes()).write(layout.directory());
                if (!tour.run(release)) {
                    throw new QuickstartException("the demo found a problem; see above");
                }
                out().printf("%nStopping. The first run after a build also saves its classes for quicker starts.%n");
                out().flush();
            } else {
                tour.run(release);
                out().println();
                cluster.nodes().restartEnded(out());
                cluster.nodes().awaitReady(waiter);
                announce(cluster);
                runUntilStopped(cluster.nodes(), demo);
            }
        }
    }

    /** One line of progress a second; a round takes longer while the counts have to catch up, five seconds at most. */
    private void runUntilStopped(QuickstartNodes nodes, WordCountDemo demo) throws QuickstartException {
        // On a terminal each line replaces the last, so that what stands above stays on the screen.
        String lineFormat = isTerminal() ? "\r%-79s" : "%s%n";
        while (!isStopRequested()) {
            long begun = System.nanoTime();
            demo.send(2);
            boolean right = false;
            while (!isStopRequested() && isWithin(begun, right ? ROUND : ROUND_LIMIT)) {
                right = demo.catchUp(Duration.ofMillis(200));
            }
            String progress = "%d sentences, counts %s; application %s, %d of %d nodes up"
                    .formatted(
                            demo.sentenceCount(),
                            right ? "right" : "catching up",
                            demo.streamsState(),
                            nodes.aliveCount(),
                            QuickstartLayout.NODES);
            out().printf(lineFormat, progress);
            out().flush();
        }
        out().println();
        out().flush();
    }

    @SuppressWarnings("SystemConsoleNull") // Console.isTerminal needs Java 22
    private static boolean isTerminal() {
        return System.console() != null;
    }

    private static boolean isWithin(long begun, Duration limit) {
        return System.nanoTime() - begun < limit.toNanos();
    }

    /** Tells people and scripts that the cluster is theirs. */
    private void announce(QuickstartCluster cluster) throws QuickstartException, IOException, InterruptedException {
        QuickstartLayout layout = cluster.layout();
        NodeLayout leader = waiter.untilPresent(
                "a leader", () -> cluster.admin().leaderSeenBy(layout.nodes().get(0)));
        QuickstartFile.of(layout, cluster.kafka(), cluster.nodes()).write(layout.directory());
        out().println("Ready. Clients connect with bootstrap.servers=" + layout.bootstrap());
        if (secure) {
            out().println("They also need the TLS settings in "
                    + layout.security().clientFile());
        }
        // The leader is offered for killing below.
        out().println("The console is at " + layout.console(layout.otherThan(leader))
                + (secure ? " (docs/security.md says how a browser gets the certificate)" : ""));
        out().println("Addresses and process ids are in " + layout.directory().resolve("quickstart.json"));
        out().println("Stop with Ctrl-C. Until then, try in another terminal:");
        String home = System.getProperty("muster.home");
        if (home != null) {
            out().println("  export PATH=\"" + home + "/bin:$PATH\"");
        }
        out().println("  export MUSTER_ADMIN=" + layout.admin());
        out().println("  export " + layout.security().adminVariable());
        out().println("  muster cluster status");
        out().println(noDemo ? "  muster groups list" : "  muster groups describe " + WordCount.GROUP);
        out().println("  kill -9 " + cluster.nodes().process(leader).pid() + "    # " + leader.name()
                + ", the leader; the other two go on");
        out().flush();
    }

    private PrintWriter out() {
        return spec == null
                ? new PrintWriter(System.out, true, StandardCharsets.UTF_8)
                : spec.commandLine().getOut();
    }

    private PrintWriter err() {
        return spec == null
                ? new PrintWriter(System.err, true, StandardCharsets.UTF_8)
                : spec.commandLine().getErr();
    }

    private static void deleteTree(Path tree) throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
