package io.muster.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.ClusterIdentity;
import io.muster.raft.config.RaftMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Directories that are not in format 1. */
final class DataFormatTest {
    private static final ClusterIdentity CLUSTER = new ClusterIdentity("test", "", 1, List.of("n1"));

    @TempDir
    private Path dir;

    @Test
    void directory_withOnlyAnOperatorsFiles_getsTheCurrentFormat() throws Exception {
        Files.createDirectory(dir.resolve("lost+found"));
        Files.createDirectories(dir.resolve("stores/lost+found"));
        Files.writeString(dir.resolve("muster.yaml"), "");

        assertThat(new DataFormat(config()).needsMigration()).isFalse();
        assertThat(DataFormat.isRecorded(dir)).isFalse();
        IdentityFile.check(config());

        assertThat(dir.resolve("format")).hasContent("2");
        assertThat(new DataFormat(config()).needsMigration()).isFalse();
    }

    @Test
    void directory_withAnIdentityAndNoRecordedFormat_getsTheCurrentFormat() throws Exception {
        IdentityFile.check(config());
        Files.delete(dir.resolve("format"));

        assertThat(new DataFormat(config()).needsMigration()).isFalse();
        IdentityFile.check(config());

        assertThat(DataFormat.isRecorded(dir)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format          | 3         | is in format 3, and this version reads none above 2
            format          | ''        | names no format
            format          | ext4      | names no format
            format/x        | 2         | names no format
            meta.properties | version=1 | it is a Kafka broker
            raft/raft.db    | x         | is not the data of a Muster cluster named test
            stores          | x         | is not the data of a Muster cluster named test
            """)
    void directory_thatIsNotRecognised_isRefusedInOneLine(String name, String content, String reason)
            throws IOException {
        Files.createDirectories(dir.resolve(name).getParent());
        Files.writeString(dir.resolve(name), content);

        assertThatThrownBy(() -> new DataFormat(config()).migrate(null))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("\n");
        assertThat(dir.toFile().list()).hasSize(1);
    }

    private MembershipConfig config() {
        return new MembershipConfig("n1", dir, CLUSTER, List.of(new RaftMember("n1", "127.0.0.1:1", "")));
    }
}
