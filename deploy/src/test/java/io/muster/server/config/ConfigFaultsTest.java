package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a file holds, reading it gives a configuration or a list of faults. */
class ConfigFaultsTest {
    private static final String VALID = """
            cluster:
              name: test
            node:
              id: a
              dataDirectory: .
            nodes:
              - {id: a, raft: 'localhost:7071', rpc: 'localhost:7070'}
            upstream:
              bootstrapServers: ['kafka:9092']
            """;
    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir
    private Path directory;

    @Test
    void severalFaults_areAllNamed_inTheOrderOfTheFile() throws IOException {
        assertThat(faultsOf(VALID.replace("name: test", "name: [7]") + """
                raft:
                  electionTimeoutMin: 500
                  snapshot_threshold: 100
                gateway:
                  maxRequestBytes: 10 megs
                coordinator:
                  consumer: {sessionTimeout: 10s}
                  streams: {sessionTimeout: 10s, minSessionTimeout: low}
                """))
                .containsExactly(
                        ":2: cluster.name must be a text, but is a list",
                        ":11: raft.electionTimeoutMin must be a duration with a unit (ms, s, m, h or d), such as 500ms, but is 500",
                        ":12: unknown key raft.snapshot_threshold; did you mean snapshotThreshold?",
                        ":14: gateway.maxRequestBytes must be a whole number of bytes, or a size such as 1MB, but is '10 megs'",
                        ":16: coordinator.consumer.sessionTimeout must be between minSessionTimeout (45s) and maxSessionTimeout (1m), but is 10s",
                        ":17: coordinator.streams.minSessionTimeout must be a duration with a unit (ms, s, m, h or d), such as 45s, but is 'low'");
    }

    @Test
    void everyKeyWrongAtOnce_givesOneFaultForEach() throws IOException {
        List<String> paths = ParsedKeys.all().keySet().stream()
                .filter(path -> !path.equals("nodes"))
                .toList();
        ObjectNode tree = (ObjectNode) YAML.readTree(VALID);
        JsonNode wrong = YAML.readTree("[[]]");
        paths.forEach(path -> set(tree, path, wrong));

        List<String> faults = faultsOf(YAML.writeValueAsString(tree));

        assertThat(faults).map(fault -> fault.split(" ")[1]).containsExactlyInAnyOrderElementsOf(paths);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "''",
                "-1",
                "1.5",
                "99999999999999999999",
                "true",
                "999999999d",
                "\"a\\nb\\0\"",
                "{a: b}",
                "['a b:1']",
                "null",
                "!!binary AAEC"
            })
    void anyValueAtAnyKey_isTakenOrRefusedByName(String value) throws IOException {
        JsonNode odd = YAML.readTree("a: " + value).get("a");
        for (String path : ParsedKeys.all().keySet()) {
            ObjectNode tree = (ObjectNode) YAML.readTree(VALID);
            set(tree, path, odd);

            assertThat(faultsOf(YAML.writeValueAsString(tree)))
                    .as(path)
                    .allMatch(fault -> fault.matches("(:\\d+)?: (unknown key )?[a-z]+[.\\[ :].*"));
        }
    }

    @Test
    void byteOrderMarkAndWindowsLineEnds_areAccepted() throws IOException {
        assertThat(faultsOf("\uFEFF---\r\n" + VALID.replace("\n", "\r\n"))).isEmpty();
        assertThat(faultsOf("\uFEFF" + VALID)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource
    void hostileFile_getsOneLine(String content, String expectedError) throws IOException {
        assertThat(faultsOf(content)).singleElement().asString().contains(expectedError);
    }

    static Stream<Arguments> hostileFile_getsOneLine() {
        return Stream.of(
                arguments("", "is empty"),
                arguments("# nothing\n", "is empty"),
                arguments("cluster\n", "must be a mapping of keys to values"),
                arguments("```yaml\n" + VALID + "```\n", "remove the lines with ```"),
                arguments("\0\1\2", "is not text in UTF-8"),
                arguments("#".repeat(2_000_000), "is larger than 1 MB"),
                arguments("a: " + "[".repeat(5_000), "is not valid YAML"),
                arguments(VALID.replace("  name", "\tname"), "(line 2, column 1): indent with spaces, not with tabs"),
                arguments(VALID.replace("  id: a", "   id: a"), "(line 5, column 3): check the indentation"),
                arguments(
                        VALID.replace("'kafka:9092']", "'kafka:9092'"),
                        "bracket or brace before this place is not closed"),
                arguments(VALID + "node: {}\n", ":10: node is already set in line 3"),
                arguments(VALID + "---\nraft: {}\n", ":11: a second YAML document begins here"),
                arguments(
                        VALID.replace("name: test", "name: &x a").replace("id: a\n", "id: *x\n"),
                        ":4: aliases are not supported"),
                arguments(VALID.replace("cluster:\n  name: test", "cluster: test"), "cluster must be a mapping"),
                arguments(
                        VALID.replace("localhost:7070", "localhost:7071"),
                        "nodes[0].rpc is 'localhost:7071', and so is nodes[0].raft"),
                arguments(VALID.replace("localhost:7070", "a b:7070"), "nodes[0].rpc must be host:port"),
                arguments(
                        VALID.replace("localhost:7070", "a_b:7070"),
                        "nodes[0].rpc must have an IP address, or a host name"),
                arguments(VALID.replace("kafka:9092", "a:1,b"), "must hold host:port of brokers"),
                arguments(
                        VALID + "  properties: {security.protocol: TLS}\n",
                        "Invalid value TLS for configuration security.protocol"));
    }

    @Test
    void utf16WithoutAMarkAndDirectories_getOneLine() throws IOException {
        assertThat(faultsOf(VALID.getBytes(StandardCharsets.UTF_16LE))).containsExactly(" is not text in UTF-8");
        assertThat(ConfigCheck.of(directory, false).faults())
                .containsExactly(directory + " is a directory, not a file");
    }

    @Test
    void damagedFiles_neverEndInAnotherException() throws IOException {
        String marks = " \t\n:-[]{},#&*!|>'\"%@`?\\0aé";
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder(VALID);
            for (int change = random.nextInt(3); change >= 0; change--) {
                text.setCharAt(random.nextInt(text.length()), marks.charAt(random.nextInt(marks.length())));
            }

            assertThat(faultsOf(text.toString())).as("%s", text).noneMatch(fault -> fault.contains("Exception"));
        }
    }

    private static void set(ObjectNode tree, String path, JsonNode value) {
        JsonPointer pointer = JsonPointer.compile(ParsedKeys.pointerOf(path));
        tree.withObject(pointer.head()).set(pointer.last().getMatchingProperty(), value);
    }

    private List<String> faultsOf(String content) throws IOException {
        return faultsOf(content.getBytes(StandardCharsets.UTF_8));
    }

    /** Checks that each begins with the file's name, and leaves that out. */
    private List<String> faultsOf(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("muster.yaml"), content);
        List<String> faults = ConfigCheck.of(file, false).faults();
        assertThat(faults).allMatch(fault -> fault.startsWith(file.toString()));
        return faults.stream()
                .map(fault -> fault.substring(file.toString().length()))
                .toList();
    }
}
