package io.muster.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.PreviousRelease;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what this build offers with what 0.7.0 and each later release offered. {@code -Dsurface.record=REF} measures a release in the same way instead,
 * and {@code -Dsurface.record=this} this build; the files go to {@code target/surface}.
 */
@Tag("full")
class CompatibilityTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static final Path RELEASES = Path.of("src/test/resources/surfaces");

    /** The facts of a release that the changelog lists as removed. */
    private static final Map<String, List<String>> REMOVED =
            Map.of("0.7.0", List.of("command muster groups list: --ill/0"));

    /** Parts of a release's facts, and what must stand in their place. The value keeps its meaning, but leaving it out now differs. */
    private static final Map<String, Map<String, String>> CHANGED_DEFAULTS = Map.of(
            "0.7.0",
            Map.of(
                    "consumer.startOffset: default=client", "consumer.startOffset: effective=client",
                    "gateway.listenHost: default=0.0.0.0", "gateway.listenHost: effective=0.0.0.0",
                    "CONNECT_TIMEOUT:-1}", "CONNECT_TIMEOUT:-20}"));

    @TempDir
    Path directory;

    @Test
    void build_offersWhatEachReleaseOffered() throws Exception {
        String recorded = System.getProperty("surface.record", "");
        boolean isThis = recorded.isEmpty() || recorded.equals("this");
        Build build = isThis ? Build.THIS : Build.of(recorded, PreviousRelease.find(recorded));
        Surface surface = new Surface();
        DeclaredSurface.addTo(surface, build);
        NodeSurface.addTo(surface, build, KAFKA.brokers(), directory);
        ConfigSurface config = new ConfigSurface(build, directory);

        if (!recorded.isEmpty()) {
            record(recorded, surface, config);
        }
        if (isThis) {
            assertThat(releases()).containsAll(REMOVED.keySet()).containsAll(CHANGED_DEFAULTS.keySet());
            List<String> broken = new ArrayList<>();
            for (String release : releases()) {
                broken(release, surface, config).forEach(fact -> broken.add(release + " " + fact));
            }
            assertThat(broken)
                    .as("what programs rely on; add to it instead of changing it")
                    .isEmpty();
        }
    }

    private static void record(String name, Surface measured, ConfigSurface config) throws Exception {
        Surface surface = measured.copy();
        config.addOwnKeys(surface);
        config.addExample(config.example(), surface);
        Path target = Files.createDirectories(Path.of("target", "surface"));
        surface.write(target.resolve(name + ".txt"));
        Files.writeString(target.resolve(name + ".yaml"), config.example());
    }

    private static Set<String> broken(String release, Surface measured, ConfigSurface config) throws Exception {
        Surface released = Surface.read(RELEASES.resolve(release + ".txt"));
        Surface surface = measured.copy();
        config.addKeysOf(released, surface);
        config.addExample(Files.readString(RELEASES.resolve(release + ".yaml")), surface);

        Set<String> broken = released.missingIn(surface);
        Set<String> added = surface.missingIn(released);
        CHANGED_DEFAULTS.getOrDefault(release, Map.of()).forEach((before, after) -> {
            if (!broken.removeIf(fact -> added.contains(fact.replace(before, after)))) {
                broken.add("needs no exception for " + before);
            }
        });
        for (String removed : REMOVED.getOrDefault(release, List.of())) {
            if (!broken.remove(removed)) {
                broken.add("needs no exception for " + removed);
            }
        }
        return broken;
    }

    private static List<String> releases() {
        return Stream.of(RELEASES.toFile().list())
                .filter(file -> file.endsWith(".txt"))
                .map(file -> file.replaceFirst("\\.txt$", ""))
                .sorted()
                .toList();
    }
}
