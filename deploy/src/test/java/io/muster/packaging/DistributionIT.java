package io.muster.packaging;

import static io.muster.packaging.Built.files;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.muster.server.config.MusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The unpacked distribution: its jars, their licences, and the container's files as far as they can be checked without an engine. */
@Tag("full")
class DistributionIT {
    private static final Path CONTAINER = Built.DISTRIBUTION.resolve("container");
    private static final String RATIS_NETTY = "META-INF/native/liborg_apache_ratis_thirdparty_netty_";

    @ParameterizedTest
    @CsvSource({"lib, licenses", "lib-quickstart, licenses", "client, client/licenses"})
    void everyJarOfAThirdParty_hasItsLicenseText(String jars, String licenses) throws IOException {
        Path directory = Built.DISTRIBUTION.resolve(licenses);
        List<String[]> index = licenseIndex();

        assertThat(files(jars + "/*.jar"))
                .filteredOn(jar -> !jar.toString().endsWith(Built.VERSION + ".jar"))
                .isNotEmpty()
                .allSatisfy(jar -> {
                    String name = jar.getFileName().toString();
                    List<Path> texts = new ArrayList<>(licensesIn(directory.resolve(name.replace(".jar", ""))));
                    index.stream()
                            .filter(line -> matches(line[0], jar))
                            .flatMap(line -> Stream.of(line).skip(1))
                            .forEach(file -> texts.add(directory.resolve(file)));
                    assertThat(texts)
                            .as("%s carries no licence, so deploy/licenses/README.txt must name one", name)
                            .isNotEmpty()
                            .allSatisfy(text -> assertThat(text).isNotEmptyFile());
                });
    }

    @Test
    void licenseIndex_namesOnlyJarsThatAreShipped() throws IOException {
        List<Path> jars = files("lib/*.jar");
        jars.addAll(files("lib-quickstart/*.jar"));

        assertThat(licenseIndex())
                .map(line -> line[0])
                .allMatch(pattern -> jars.stream().anyMatch(jar -> matches(pattern, jar)));
    }

    @Test
    void everyPackage_hasTheNotice_andTheLicenses() throws Exception {
        List<String> licenses = licensesIn(Built.DISTRIBUTION.resolve("licenses")).stream()
                .map(file -> Built.DISTRIBUTION.relativize(file).toString())
                .toList();

        assertThat(licenses).anyMatch(file -> file.matches("licenses/kafka-clients-.*/LICENSE"));
        assertThat(Programs.run("tar", "tf", Built.DISTRIBUTION.getParent() + ".tar.gz")
                        .output())
                .contains(Built.VERSION + "/NOTICE", "licenses/README.txt")
                .contains(licenses);
        assertThat(Programs.run("dpkg-deb", "--contents", Built.DEB).output())
                .contains("doc/muster/NOTICE", "doc/muster/licenses/README.txt", "client/licenses/README.txt")
                .contains(licenses);
        assertThat(Programs.run("tar", "tf", Built.CHART).output()).contains("muster/LICENSE", "muster/NOTICE");
    }

    @Test
    void ownJars_holdNeitherTheTimeNorTheUserOfTheBuild() throws IOException {
        String fixed = Matches.of("outputTimestamp>(.+)Z<", Files.readString(Path.of("../pom.xml")))
                .get(0);
        for (String module : List.of(
                "storage", "core", "messages", "link", "admin", "raft-state-machine", "wire-gateway", "deploy")) {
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
                .contains("bin", "lib", "licenses")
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

    /** The lines of the table in licenses/README.txt: a pattern of jars, and then its files. */
    private static List<String[]> licenseIndex() throws IOException {
        return Matches.of("(?m)^  (\\S.*)", Files.readString(Path.of("licenses/README.txt"))).stream()
                .map(line -> line.split(" +"))
                .toList();
    }

    private static boolean matches(String pattern, Path jar) {
        return jar.getFileSystem().getPathMatcher("glob:" + pattern).matches(jar.getFileName());
    }

    private static List<Path> licensesIn(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains("LICENSE"))
                    .toList();
        }
    }

    private static String[] both(String pattern, String x86, String arm) {
        return new String[] {pattern.replace("%s", x86), pattern.replace("%s", arm)};
    }
}
