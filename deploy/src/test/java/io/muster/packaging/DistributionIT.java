package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.muster.server.config.MusterConfig;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unpacked distribution: its SBOM, its jars, and the container's files as far as they can be checked without an engine. */
@Tag("full")
class DistributionIT {
    private static final Path CONTAINER = Built.DISTRIBUTION.resolve("container");
    private static final String RATIS_NETTY = "META-INF/native/liborg_apache_ratis_thirdparty_netty_";

    @Test
    void sbom_listsEveryJar_withItsOriginLicenseAndHash() throws Exception {
        JsonNode sbom = new ObjectMapper().readTree(Built.SBOM.toFile());
        Map<String, JsonNode> byPurl = new HashMap<>();
        sbom.get("components")
                .forEach(component -> byPurl.put(component.get("purl").asText(), component));
        Path raft = files("lib/ratis-server-[0-9]*.jar").get(0);
        String version = Matches.of("ratis-server-(.*)\\.jar", raft.toString()).get(0);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(raft));

        assertThat(sbom.at("/metadata/component/version").asText()).isEqualTo(Built.VERSION);
        assertThat(byPurl)
                .hasSize(files("lib/*").size()
                        + files("lib-quickstart/*").size()
                        + files("client/muster-*").size());
        assertThat(byPurl.keySet())
                .contains("pkg:maven/io.muster/storage@" + Built.VERSION)
                .anyMatch(purl ->
                        purl.matches("pkg:maven/io.netty/netty-transport-native-epoll@.*\\?classifier=linux-x86_64"));
        JsonNode ratis = byPurl.get("pkg:maven/org.apache.ratis/ratis-server@" + version);
        assertThat(ratis.at("/hashes/0/content").asText())
                .isEqualTo(HexFormat.of().formatHex(hash));
        assertThat(ratis.at("/licenses/0/license/name").asText()).contains("Apache");
    }

    @Test
    void ownJars_holdNeitherTheTimeNorTheUserOfTheBuild() throws IOException {
        String fixed = Matches.of("outputTimestamp>(.+)Z<", Files.readString(Path.of("../pom.xml")))
                .get(0);
        for (String module : List.of("storage", "core", "messages", "raft-state-machine", "wire-gateway", "deploy")) {
            try (JarFile jar = new JarFile(
                    files("lib/" + module + "-" + Built.VERSION + ".jar").get(0).toFile())) {
                assertThat(jar.stream().map(ZipEntry::getTimeLocal).distinct())
                        .containsExactly(LocalDateTime.parse(fixed));
                assertThat(jar.getManifest().getMainAttributes().getValue("Built-By"))
                        .isNull();
            }
        }
    }

    @Test
    void everyNativeLibrary_isThereForLinuxOnBothProcessors() throws IOException {
        List<String> entries = new ArrayList<>();
        for (Path file : files("lib/*.jar")) {
            try (JarFile jar = new JarFile(file.toFile())) {
                jar.stream().map(ZipEntry::getName).forEach(entries::add);
            }
        }

        assertThat(entries.stream().filter(name -> name.endsWith(".so")))
                .contains("librocksdbjni-linux64.so", "librocksdbjni-linux-aarch64.so")
                .contains(both("META-INF/native/libnetty_transport_native_epoll_%s.so", "x86_64", "aarch_64"))
                .contains(both(RATIS_NETTY + "transport_native_epoll_%s.so", "x86_64", "aarch_64"))
                .contains(both(RATIS_NETTY + "tcnative_linux_%s.so", "x86_64", "aarch_64"))
                .contains(both("net/jpountz/util/linux/%s/liblz4-java.so", "amd64", "aarch64"))
                .contains(both("org/xerial/snappy/native/Linux/%s/libsnappyjava.so", "x86_64", "aarch64"))
                .anyMatch(name -> name.startsWith("linux/amd64/libzstd-jni"))
                .anyMatch(name -> name.startsWith("linux/aarch64/libzstd-jni"));
    }

    /** SecureClusterTest runs the Java example with these jars. */
    @Test
    void adminClient_isSmall_andHasNoneOfTheServersLibraries() throws IOException {
        List<Path> jars = files("client/*");

        assertThat(jars)
                .map(jar -> jar.getFileName().toString())
                .contains("muster-admin-client-" + Built.VERSION + ".jar")
                .noneMatch(name -> name.matches("(rocksdb|ratis|kafka|raft-state-machine).*"));
        assertThat(jars.stream().mapToLong(jar -> jar.toFile().length()).sum()).isLessThan(20_000_000);
    }

    @Test
    void dockerfile_copiesOnlyWhatExists() throws IOException {
        List<String> sources = Matches.of("(?m)^COPY (\\S+)", Files.readString(CONTAINER.resolve("Dockerfile")));

        assertThat(sources)
                .contains("bin", "lib")
                .allSatisfy(source -> assertThat(files(source)).isNotEmpty());
    }

    @Test
    void composeNodes_areConfiguredForTheirHostsAndPublishedPorts(@TempDir Path scratch) throws Exception {
        JsonNode services = new YAMLMapper()
                .readTree(CONTAINER.resolve("compose.yaml").toFile())
                .get("services");
        int brokerId = services.at("/kafka/environment/KAFKA_NODE_ID").asInt();

        for (String host : List.of("muster1", "muster2", "muster3")) {
            String file = services.get(host).at("/volumes/0").asText().split(":")[0];
            MusterConfig config = NodeFiles.parse(Files.readString(CONTAINER.resolve(file)), scratch);
            String id = config.node().id();
            int port = config.gateway().location().basePort() + brokerId;

            assertThat(config.cluster().nodes())
                    .anyMatch(node -> node.id().equals(id) && node.raft().host().equals(host));
            assertThat(services.at("/certs/command/0").asText()).contains("--node " + id + "=" + host);
            assertThat(services.get(host).at("/ports/0").asText()).endsWith(port + ":" + port);
            int bootstrap =
                    config.gateway().location().bootstrap().orElseThrow().port();
            assertThat(services.get(host).at("/ports/1").asText()).endsWith(bootstrap + ":" + bootstrap);
            assertThat(services.get(host).at("/ports/2").asText())
                    .startsWith("127.0.0.1:")
                    .endsWith(":" + config.monitoring().console().port());
        }
    }

    @Test
    void composeKafka_keepsItsDataInANamedVolume() throws Exception {
        JsonNode compose =
                new YAMLMapper().readTree(CONTAINER.resolve("compose.yaml").toFile());
        JsonNode kafka = compose.at("/services/kafka");

        assertThat(kafka.at("/volumes/0").asText())
                .isEqualTo("kafka:" + kafka.at("/environment/KAFKA_LOG_DIRS").asText());
        assertThat(compose.get("volumes").has("kafka")).isTrue();
    }

    private static String[] both(String pattern, String x86, String arm) {
        return new String[] {pattern.replace("%s", x86), pattern.replace("%s", arm)};
    }

    /** @param glob a path in the distribution, with wildcards in its last part */
    private static List<Path> files(String glob) throws IOException {
        Path pattern = Built.DISTRIBUTION.resolve(glob);
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(
                pattern.getParent(), pattern.getFileName().toString())) {
            found.forEach(files::add);
        }
        return files;
    }
}
