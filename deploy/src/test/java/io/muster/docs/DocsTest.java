package io.muster.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.ClientLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every link within the repository leads somewhere, and the command line's own parser accepts every quoted command. */
class DocsTest {
    /** The changelog is left out: it may name what no longer exists. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(Path.of("../docs"))) {
            return Stream.concat(
                            Stream.of(
                                    Path.of("../README.md"), Path.of("../CONTRIBUTING.md"), Path.of("../SECURITY.md")),
                            docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void page_hasNoBrokenLinkOrCommand(Path file) {
        Page page = Page.read(file);
        Stream<Optional<String>> faults = Stream.concat(
                page.codeBlocks().flatMap(QuotedCommand::in).map(QuotedCommand::fault),
                page.codeSpans().flatMap(QuotedCommand::in).map(QuotedCommand::faultInSentence));

        assertThat(faults.flatMap(Optional::stream)).as("commands in %s", file).isEmpty();
        assertThat(page.brokenLinks()).as("broken links in %s", file).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void limit_hasItsRowInTheTable(ClientLimit limit) throws IOException {
        int max = limit.max();
        String value = max % (1 << 20) == 0
                ? (max >> 20) + " MB"
                : max % (1 << 10) == 0 ? (max >> 10) + " kB" : String.format(Locale.ROOT, "%,d", max);

        assertThat(Files.readString(Path.of("../docs/reference/sizes.md")))
                .containsPattern("`" + limit.name() + "` \\| " + value + ",? ");
    }

    @Test
    void missingFileOrHeading_isNoticed(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.md"), """
            # The `muster` command, again
            [1](#the-muster-command-again) [2](a.md#gone) [3](gone.md) ![4](gone.png) [5](https://example.com) `[6](code.md)`
            """);

        assertThat(Page.read(file).brokenLinks()).containsExactly("a.md#gone", "gone.md", "gone.png");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "muster group list",
                "$ bin/muster groups describe # no group",
                "sudo -u muster /usr/bin/muster server \\\n  --config a --gone",
                "A=b muster cluster transfer --shard one | cat",
                "kubectl exec muster-0 -- muster cluster status --gone",
                "source <(muster completion bash|fish)",
                "deploy/quickstart.sh --gone"
            })
    void wrongCommand_isNoticed(String text) {
        assertThat(QuotedCommand.in(text).map(QuotedCommand::fault).flatMap(Optional::stream))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"muster: a complaint", "chown muster a", "systemctl start muster now", "/etc/muster is kept"})
    void otherText_isNoCommand(String text) {
        assertThat(QuotedCommand.in(text)).isEmpty();
    }
}
