package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cli.Main;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KafkaReleaseTest {
    @Test
    void option_namesTheReleaseByItsNumber() {
        // When
        CommandLine.ParseResult parsed = new CommandLine(Main.class)
                .parseArgs("quickstart", "--kafka", "3.9")
                .subcommand();

        // Then
        assertThat(parsed.matchedOptionValue("--kafka", KafkaRelease.V4_4)).isEqualTo(KafkaRelease.V3_9);
    }

    @Test
    void directory_ofAnotherRelease_isRefused(@TempDir Path directory) throws Exception {
        // Given
        KafkaRelease.V4_4.reserve(directory);

        // Then
        assertThatThrownBy(() -> KafkaRelease.V3_9.reserve(directory)).hasMessageContaining("use --kafka 4.4");
        KafkaRelease.V4_4.reserve(directory);
    }
}
