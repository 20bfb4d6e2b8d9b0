package io.muster.cluster.nodes;

import io.muster.cli.Main;
import io.muster.cluster.kafka.Benchmark;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterSecret;
import io.muster.server.config.TlsDirectory;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the nodes of a cluster listen and keep their data, and their configuration files.
 *
 * @param upstream {@code host:port} of the brokers, separated by commas
 * @param extra more sections of every node's configuration
 * @param rpcProxies from the port where a node serves gateways, the one where the other nodes find it
 * @param advertise the value of {@code gateway.advertise}
 * @param tls whether the nodes have certificates instead of the secret
 */
record MusterLayout(
        List<Place> places,
        String upstream,
        String extra,
        IntUnaryOperator rpcProxies,
        String advertise,
        int shards,
        boolean tls) {
    static final String SECRET = "known to the test's cluster only";

    /** A cluster's warm-up keeps two cores busy for many seconds, so only the soak and the benchmark have it. A single node skips it anyway. */
    private static final boolean WARM_UP = Boolean.getBoolean("nodes.warmUp") || Benchmark.isOn();

    MusterLayout {
        places = List.copyOf(places);
    }

    /** One node's place. */
    record Place(String id, NodeHost host, int raftPort, int rpcPort, int gatewayPort, Path directory) {
        String raft() {
            return host.address() + ":" + raftPort;
        }

        String rpc() {
            return host.address() + ":" + rpcPort;
        }

        Path data() {
            return host.disk().orElse(directory).resolve(id);
        }

        Path config() {
            return directory.resolve(id + ".yaml");
        }

        Path log() {
            return directory.resolve(id + ".log");
        }

        void deleteData() {
            if (!Files.exists(data())) {
                return;
            }
            try (var files = Files.walk(data())) {
                List<Path> deepestFirst = files.sorted((a, b) -> b.compareTo(a)).toList();
                for (Path file : deepestFirst) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Places nodes on free ports of this machine, each gateway with a port for every broker. */
    static MusterLayout of(int nodes, KafkaBrokers upstream, String extra, IntUnaryOperator rpcProxies) {
        return of(Collections.nCopies(nodes, NodeHost.LOCAL), upstream, extra, rpcProxies);
    }

    /** Places one node on each of the hosts. */
    static MusterLayout of(List<NodeHost> hosts, KafkaBrokers upstream, String extra, IntUnaryOperator rpcProxies) {
        int nodes = hosts.size();
        int brokers = upstream.count();
        Path directory = newDirectory();
        List<Integer> ports = TestPorts.find(2 * nodes);
        int gateways = TestPorts.findRange(nodes * brokers);
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            places.add(new Place(
                    "node" + (i + 1),
                    hosts.get(i),
                    ports.get(2 * i),
                    ports.get(2 * i + 1),
                    gateways + i * brokers,
                    directory));
        }
        return new MusterLayout(places, upstream.bootstrap(), extra, rpcProxies, "all", 1, false);
    }

    /** The same places, with gateways that name only themselves. */
    MusterLayout pinned() {
        return new MusterLayout(places, upstream, extra, rpcProxies, "self", shards, tls);
    }

    MusterLayout withShards(int count) {
        return new MusterLayout(places, upstream, extra, rpcProxies, advertise, count, tls);
    }

    /** The same places with mutual TLS. Runs {@code muster certs} for the nodes, "operator" and "reader". They last a week. */
    MusterLayout withTls() {
        List<String> command = new ArrayList<>(
                List.of("certs", "--out=" + tlsDirectory(""), "--days=7", "--operator=operator", "--reader=reader"));
        places.forEach(
                place -> command.add("--node=" + place.id() + "=" + place.host().address()));
        if (Main.execute(command.toArray(String[]::new)) != 0) {
            throw new IllegalStateException(command + " failed");
        }
        return new MusterLayout(places, upstream, extra, rpcProxies, advertise, shards, true);
    }

    /** The places in a further process's file: a founder, and then itself. Its certificate is added to the cluster's. */
    MusterLayout forNewcomer(String id, String founderId, int brokers) {
        Place founder = places.stream()
                .filter(place -> place.id().equals(founderId))
                .findFirst()
                .orElseThrow();
        List<Integer> ports = TestPorts.find(2);
        Place own = new Place(
                id,
                NodeHost.LOCAL,
                ports.get(0),
                ports.get(1),
                TestPorts.findRange(brokers),
                founder.directory().resolve(id + "-at-" + ports.get(0)));
        if (tls
                && !Files.exists(tlsDirectory(id))
                && Main.execute(
                                "certs",
                                "--out=" + tlsDirectory(""),
                                "--ca=" + tlsDirectory("ca"),
                                "--days=7",
                                "--node=" + id + "=" + own.host().address())
                        != 0) {
            throw new IllegalStateException("no certificate for " + id);
        }
        return new MusterLayout(List.of(founder, own), upstream, extra, rpcProxies, advertise, shards, tls);
    }

    /** Clusters that share brokers must differ in their names, or each reports the others' claims. */
    String name() {
        return "tests-" + Integer.toHexString(places.get(0).directory().hashCode());
    }

    /** The option with which admin commands act as an operator. */
    String operatorOption() {
        return tls ? "--tls-directory=" + tlsDirectory("operator") : "--secret-file=" + secretFile();
    }

    Path tlsDirectory(String holder) {
        return places.get(0).directory().resolve("certs").resolve(holder);
    }

    ClusterCredentials operatorCredentials() {
        try {
            return tls ? TlsDirectory.read("operator", tlsDirectory("operator")) : new ClusterSecret(SECRET);
        } catch (InvalidConfigException e) {
            throw new IllegalStateException(e);
        }
    }

    private String credentialKeys(Place place) {
        return tls
                ? "tlsDirectory: " + tlsDirectory(place.id())
                : "allowPlaintext: true\n  secretFile: " + secretFile();
    }

    /** The file that holds the cluster's secret. */
    Path secretFile() {
        return places.get(0).directory().resolve("secret");
    }

    /** Writes the secret for the eyes of its owner only, if it is not there yet. */
    void writeSecret() throws IOException {
        if (!Files.exists(secretFile())) {
            Files.createFile(
                    secretFile(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(secretFile(), SECRET);
        }
    }

    /** The text of a node's configuration file. The extra sections may add keys to {@code gateway} and {@code raft}. */
    String config(Place place) {
        String nodes = places.stream()
                .map(each -> "  - {id: %s, raft: '%s', rpc: '%s'}%n"
                        .formatted(each.id(), each.raft(), rpcSeenBy(place, each)))
                .collect(Collectors.joining());
        return """
                cluster:
                  name: %s
                  shards: %d
                  %s
                node:
                  id: %s
                  dataDirectory: %s
                nodes:
                %sgateway:
                  listenHost: %s
                  basePort: %d
                  advertisedHost: %s
                  advertise: %s
                %sraft:
                  warmUp: %b
                %supstream:
                  bootstrapServers: [%s]
                %s""".formatted(
                        name(),
                        shards,
                        credentialKeys(place),
                        place.id(),
                        place.data(),
                        nodes,
                        place.host().address(),
                        place.gatewayPort(),
                        place.host().address(),
                        advertise,
                        extraKeys("gateway"),
                        WARM_UP || places.size() == 1,
                        extraKeys("raft"),
                        quoted(upstream),
                        section("(?:gateway|raft)").matcher(extra).replaceAll(""));
    }

    private String extraKeys(String section) {
        return section(section)
                .matcher(extra)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining());
    }

    private static Pattern section(String name) {
        return Pattern.compile("(?m)^" + name + ":\n((?: .*\n?)*)");
    }

    private String rpcSeenBy(Place viewer, Place seen) {
        return viewer.equals(seen) ? seen.rpc() : seen.host().address() + ":" + rpcProxies.applyAsInt(seen.rpcPort());
    }

    private static String quoted(String servers) {
        return List.of(servers.split(",")).stream()
                .map(each -> "'" + each + "'")
                .collect(Collectors.joining(", "));
    }

    private static Path newDirectory() {
        try {
            Path parent = Files.createDirectories(Path.of("target", "muster").toAbsolutePath());
            return Files.createTempDirectory(parent, "cluster-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
