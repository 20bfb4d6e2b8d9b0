package io.muster.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.config.ExampleComments.Paragraph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The reference takes keys, ranges and defaults from the parser, and their meaning from the example file's comments. */
class ConfigReferenceTest {
    private static final Path REFERENCE = Path.of("../docs/configuration.md");
    private static final String GENERATED =
            "<!-- ConfigReferenceTest writes the rest of this page, with -Dgolden.update=true. Do not edit it. -->\n";
    private static final String TABLE = "\n| key | values | default | meaning |\n|---|---|---|---|\n";

    private final Map<String, ConfigKey> keys = ParsedKeys.all();
    private List<Paragraph> paragraphs;

    @BeforeEach
    void readExample() throws IOException {
        paragraphs = ExampleComments.of(Files.readString(Path.of("src/main/config/muster.yaml")), keys.keySet());
    }

    @Test
    void everyKeyThatTheParserReads_hasACommentInTheExample() {
        assertThat(keys).containsKeys("node.roles", "gateway.tls.keyFile", "nodes[0].rpc");
        assertThat(paragraphs.stream()
                        .filter(paragraph -> !paragraph.comment().isEmpty())
                        .flatMap(paragraph -> paragraph.paths().stream()))
                .as("keys that are documented in deploy/src/main/config/muster.yaml")
                .containsAll(keys.keySet());
    }

    @Test
    void reference_isCurrent() throws IOException {
        String kept = Files.readString(REFERENCE);
        String page = kept.substring(0, kept.indexOf(GENERATED)) + GENERATED + tables();

        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(REFERENCE, page);
        }

        assertThat(REFERENCE).as("-Dgolden.update=true writes the page again").hasContent(page);
    }

    /** One table per section, in the order of the example. A section's own keys come before the sections within it. */
    private String tables() {
        Map<String, StringBuilder> sections = new LinkedHashMap<>();
        for (Paragraph paragraph : paragraphs) {
            String path = paragraph.paths().get(0);
            if (keys.containsKey(path) && path.contains(".")) {
                sections.get(path.replaceFirst("(\\[0])?\\.\\w+$", "")).append(row(paragraph));
            } else {
                String comment = paragraph.comment().isEmpty() ? "" : "\n" + linked(paragraph.comment()) + "\n";
                sections.put(path, new StringBuilder("\n## " + path + "\n" + comment + TABLE));
            }
        }
        return String.join("", sections.values());
    }

    private String row(Paragraph paragraph) {
        List<ConfigKey> described = paragraph.paths().stream().map(keys::get).toList();
        return "| %s | %s | %s | %s |\n"
                .formatted(
                        cell(
                                described,
                                key -> "`" + key.path().substring(key.path().lastIndexOf('.') + 1) + "`"),
                        cell(described, ConfigKey::values),
                        cell(described, key -> key.byDefault().isEmpty() ? "-" : "`" + key.byDefault() + "`"),
                        linked(withoutRepetition(paragraph.comment(), described)));
    }

    private static String cell(List<ConfigKey> described, Function<ConfigKey, String> text) {
        return described.stream().map(text).collect(Collectors.joining("<br>"));
    }

    /** Drops sentences that say exactly what the columns say. One that contradicts the parser stays, and shows in the diff. */
    private static String withoutRepetition(String comment, List<ConfigKey> described) {
        String values = Pattern.quote(described.get(0).values());
        String defaults = "efaults? "
                + described.stream()
                        .map(key -> Pattern.quote(key.byDefault()))
                        .collect(Collectors.joining("(?:,| and) "));
        return comment.replaceAll(" (?<=\\. )(?:%s(?:, d%s)?|D%s)\\.(?= |$)".formatted(values, defaults, defaults), "");
    }

    private static String linked(String comment) {
        return comment.replace("*", "\\*").replace("|", "\\|").replaceAll("docs/([\\w-]+\\.md)", "[$1]($1)");
    }
}
