package io.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command that uses a data directory, on one that a newer version wrote. */
@SuppressWarnings("FormatStringAnnotation") // the formats are the parameters
class UnknownDataFormatTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "coordinator, check-config --offline %s",
        "coordinator, server --config %s",
        "coordinator, restore muster.backup --config %s",
        "coordinator, nodes recover --confirm --config %s",
        "gateway, server --config %s"
    })
    void newerFormat_isRefused_andNothingIsWritten(String role, String command) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("format"), "3\n");
        Path file = Files.writeString(directory.resolve("muster.yaml"), """
                cluster: {name: test}
                node: {id: %s, roles: [%s], dataDirectory: '%s'}
                nodes: [{id: coordinator, raft: 'localhost:1', rpc: 'localhost:2'}]
                upstream: {bootstrapServers: ['127.0.0.1:1']}
                """.formatted(role, role, data));

        CommandRun.of(command, file).assertFailed(1, data + " is in format 3, and this version reads none above 2");

        assertThat(data.toFile().list()).containsExactly("format");
    }
}
