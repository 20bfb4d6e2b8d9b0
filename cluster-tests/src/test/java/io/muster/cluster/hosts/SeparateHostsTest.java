package io.muster.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.Librdkafka;
import io.muster.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * No single fault between hosts takes a group down. The table and all logs stay in {@code target/hosts}.
 *
 * <p>System properties: {@code hosts.faults} lists {@link FaultCase}s and {@code hosts.routes} their {@link ClientRoute}s, {@code
 * hosts.seconds} is the length of each, {@code hosts.labs} the number of clusters that run side by side, and {@code hosts.distribution} an
 * unpacked distribution other than this build's.
 */
@Isolated("Its nine hosts need the whole machine.")
class SeparateHostsTest {
    private Path distribution;
    private Path directory;
    private FaultTable table;

    @BeforeEach
    void prepare() throws IOException {
        requirePrograms();
        distribution = distribution();
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
        directory = Files.createDirectories(Path.of("target", "hosts", now).toAbsolutePath());
        table = new FaultTable(directory.resolve("table.txt"));
    }

    @Test
    @Tag("full")
    void cutFromThePeers_outlastingASession_takesNoGroupDown() throws Exception {
        FaultCase cut = new FaultCase(HostFault.CUT_FROM_PEERS, ClientRoute.MUSTER);
        try (Lab lab = new Lab(directory, distribution)) {
            lab.start();
            table.add(new FaultTrial(lab, cut, directory.resolve("0-" + cut)).run(Duration.ofSeconds(50)));
        }

        assertThat(table.finish()).as("failures, with logs in %s", directory).isEmpty();
    }

    @Test
    @Tag("soak")
    void everyFault_keepsItsPromise() {
        List<FaultCase> rows = chosenRows();
        Duration length = Duration.ofSeconds(Long.getLong("hosts.seconds", 90));
        AtomicInteger next = new AtomicInteger();
        Runnable worker = () -> {
            // A lab serves one fault after another, and is replaced only if a trial breaks off.
            for (int i = next.getAndIncrement(); i < rows.size(); i = next.getAndIncrement()) {
                Path home = directory.resolve("lab" + i);
                try (Lab lab = new Lab(home, distribution)) {
                    lab.start();
                    for (; i < rows.size(); i = next.getAndIncrement()) {
                        table.add(new FaultTrial(lab, rows.get(i), home.resolve(i + "-" + rows.get(i))).run(length));
                    }
                } catch (Exception | AssertionError e) {
                    table.abort(rows.get(Math.min(i, rows.size() - 1)), e);
                }
            }
        };
        Stream.generate(() -> CompletableFuture.runAsync(worker, task -> new Thread(task, "lab").start()))
                .limit(Integer.getInteger("hosts.labs", 1))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(table.finish()).as("failures, with logs in %s", directory).isEmpty();
    }

    private static List<FaultCase> chosenRows() {
        String faults = System.getProperty("hosts.faults");
        if (faults != null) {
            return Stream.of(faults.split(",")).map(FaultCase::parse).toList();
        }
        List<ClientRoute> routes = Stream.of(System.getProperty("hosts.routes", "kafka,muster,balancer")
                        .split(","))
                .map(name -> ClientRoute.valueOf(name.toUpperCase(Locale.ROOT)))
                .toList();
        return FaultCase.all().stream()
                .filter(row -> routes.contains(row.route()))
                .toList();
    }

    private static void requirePrograms() throws IOException {
        Librdkafka.require();
        for (String program : List.of("ip", "ss", "nft", "cc", "curl", "haproxy", "promtool")) {
            Prerequisites.require(succeeds("command -v " + program), program + " is not on PATH");
        }
        Prerequisites.require(
                succeeds("unshare --net --mount nft add table ip cuts"),
                "network namespaces with nftables need Linux and root");
    }

    private static boolean succeeds(String script) throws IOException {
        return HostNetwork.execute(List.of("sh", "-c", script)).exit() == 0;
    }

    private static Path distribution() throws IOException {
        String named = System.getProperty("hosts.distribution");
        if (named != null) {
            return Path.of(named).toRealPath();
        }
        try (Stream<Path> launchers = Files.find(
                Path.of("../deploy/target").toRealPath(),
                4,
                (path, attributes) -> path.toString().matches(".*/target/muster-[^/]*/muster-[^/]*/bin/muster"))) {
            Optional<Path> launcher = launchers.findFirst();
            Prerequisites.require(launcher.isPresent(), "the distribution is not built: run mvn -Dquick package");
            return launcher.orElseThrow().getParent().getParent();
        }
    }
}
