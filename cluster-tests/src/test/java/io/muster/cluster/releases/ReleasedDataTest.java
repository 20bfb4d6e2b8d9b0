package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codec.RestoredRecords;
import io.muster.core.message.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data that each release has written, and compares every group with what that release printed. {@link RecordFixturesTest} makes
 * the fixtures. They never change: if this test fails, users' data would not open either.
 */
@Tag("full")
class ReleasedDataTest {
    static final Path FIXTURES = Path.of("src", "test", "resources", "releases");
    static final String PRINTED = "printed.json";
    static final String BACKUP = "muster.backup";

    /** Their keys are topics, subtopologies or configs, so a further one is a difference. Elsewhere, a later release may add keys. */
    private static final Set<String> COMPARED_WHOLE = Set.of("current", "target", "configs");

    @TempDir
    Path directory;

    static Stream<String> dataDirectories() throws IOException {
        return fixtures("(stopped|killed)");
    }

    static Stream<String> backups() throws IOException {
        return fixtures("backup");
    }

    @ParameterizedTest
    @MethodSource("dataDirectories")
    void nodes_haveEveryGroupAsTheReleasePrintedIt(String fixture) throws IOException {
        JsonNode printed = unpack(fixture);
        // The leader samples a group's health, and does not store it.
        printed.at("/list/groups").forEach(group -> ((ObjectNode) group).remove("health"));
        printed.get("groups").properties().stream()
                .filter(group -> group.getKey().endsWith("-adopted"))
                .forEach(group -> useRange(group.getValue()));

        try (OpenedFixture cluster = OpenedFixture.start(directory, timeOf(printed))) {
            assertThat(differences("list", printed.get("list"), cluster.list())).isEmpty();
            assertSameGroups(printed, cluster);
            cluster.awaitEqualStores();
            assertThat(cluster.featureLevels()).containsOnly(FeatureLevel.FLOOR);
        }
    }

    @ParameterizedTest
    @MethodSource("backups")
    void restoredNode_hasEveryGroupWithoutItsMembers(String fixture) throws IOException {
        JsonNode printed = unpack(fixture);
        printed.get("groups").forEach(ReleasedDataTest::applyRestore);

        try (OpenedFixture cluster = OpenedFixture.restore(directory.resolve(BACKUP), timeOf(printed))) {
            assertThat(cluster.list().get("groups")).hasSameSizeAs(printed.at("/list/groups"));
            assertSameGroups(printed, cluster);
            assertThat(cluster.featureLevels()).containsOnly(FeatureLevel.SUPPORTED);
        }
    }

    private static void assertSameGroups(JsonNode printed, OpenedFixture cluster) {
        List<String> differences = new ArrayList<>();
        assertThat(printed.get("groups")).isNotEmpty();
        printed.get("groups")
                .properties()
                .forEach(group -> differences.addAll(differences(
                        group.getKey(), comparable(group.getValue()), comparable(cluster.group(group.getKey())))));
        assertThat(differences).isEmpty();
    }

    /** All keys that may differ are here. */
    private static JsonNode comparable(JsonNode group) {
        if (group.get("describe") instanceof ObjectNode describe) {
            // Another node may win the election.
            describe.remove("leader");
            // What be7ded4 printed as "claim" has been "claimDetail" since.
            if (!describe.has("claimDetail")) {
                describe.set("claimDetail", describe.remove("claim"));
            }
            // The rest says how the leader's calls to the brokers fare, which is not stored. One fails if it comes
            // before the gateway.
            String claim = describe.get("claimDetail").asText();
            describe.put("claimDetail", claim.replaceFirst("^in trouble: ", "").replaceFirst("; .*", ""));
            describe.remove(List.of("claim", "claimState"));
            // Only brokers can say that a topic is missing.
            if (describe.get("waiting") instanceof ArrayNode waiting) {
                waiting.removeIf(reason -> reason.asText().contains("MISSING_SOURCE_TOPICS"));
            }
            // Of ConsumerGroupDescribe, only the assignor is not in "describe" too.
            if (describe.get("type").asText().equals("consumer")) {
                ((ObjectNode) group.get("kafka")).retain("assignorName");
            }
        }
        return group;
    }

    /** Its only member is static and asks for {@code range}, for which 0.6.0 used {@code uniform}. No release stores the assignor. */
    private static void useRange(JsonNode group) {
        ((ObjectNode) group.get("describe")).put("assignor", "range");
        ((ObjectNode) group.get("kafka")).put("assignorName", "range");
    }

    /** A restore drops the members with their drains, seeks and load plan, lets the epoch jump, and says so in the history. */
    private static void applyRestore(JsonNode group) {
        if (group.get("describe") instanceof ObjectNode describe) {
            int epoch = describe.get("groupEpoch").asInt() + RestoredRecords.EPOCH_JUMP;
            ObjectNode kafka = (ObjectNode) group.get("kafka");
            for (ObjectNode view : List.of(describe.put("state", "Empty"), kafka.put("groupState", "Empty"))) {
                view.put("groupEpoch", epoch).put("assignmentEpoch", epoch).putArray("members");
                // These follow from the members.
                view.remove(List.of("assignor", "assignorName", "waiting"));
            }
            if (describe.get("constraints") instanceof ArrayNode constraints) {
                constraints.removeIf(each -> !each.get("kind").asText().equals("PAUSE"));
            }
            ((ObjectNode) group).remove(List.of("seek", "nextTarget", "grownTarget"));
            group.at("/topology/versions").forEach(version -> dropMembers((ObjectNode) version));
            ((ArrayNode) group.get("history")).addObject().put("groupEpoch", epoch);
        }
    }

    /** The time of an old version is that at which it lost its last member, so the restored group's first decision sets it. */
    private static void dropMembers(ObjectNode version) {
        if (version.get("state").asText().equals("OLD")
                && !version.get("members").isEmpty()) {
            version.remove("since");
        }
        version.remove(List.of("members", "state"));
    }

    private static List<String> differences(String path, JsonNode printed, JsonNode now) {
        List<String> found = new ArrayList<>();
        boolean whole = COMPARED_WHOLE.contains(path.substring(path.lastIndexOf('/') + 1));
        if (printed.isObject() && now.isObject() && !whole) {
            printed.properties()
                    .forEach(key -> found.addAll(
                            differences(path + "/" + key.getKey(), key.getValue(), now.path(key.getKey()))));
        } else if (printed.isArray() && now.isArray() && printed.size() == now.size()) {
            for (int i = 0; i < printed.size(); i++) {
                found.addAll(differences(path + "/" + i, printed.get(i), now.get(i)));
            }
        } else if (!printed.equals(now)) {
            found.add(path + " was " + printed + " and is " + (now.isMissingNode() ? "missing" : now));
        }
        return found;
    }

    private JsonNode unpack(String fixture) throws IOException {
        FixtureArchive.unpack(FIXTURES.resolve(fixture), directory);
        return new ObjectMapper().readTree(directory.resolve(PRINTED).toFile());
    }

    private static Instant timeOf(JsonNode printed) {
        return Instant.parse(printed.get("at").asText());
    }

    private static Stream<String> fixtures(String name) throws IOException {
        try (Stream<Path> files = Files.walk(FIXTURES)) {
            return files
                    .filter(file -> file.getFileName().toString().matches(name + FixtureArchive.SUFFIX))
                    .map(file -> FIXTURES.relativize(file).toString())
                    .sorted()
                    .toList()
                    .stream();
        }
    }
}
