package io.muster.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.ClusterIdentity;
import io.muster.raft.config.RaftMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A data directory, and what happens when the configuration over it is edited. */
class IdentityFileTest {
    @TempDir
    private Path directory;

    private Path data;

    @BeforeEach
    void makeDirectory() throws IOException {
        data = Files.createDirectory(directory.resolve("data"));
    }

    @Test
    void check_ofAnEmptyDirectory_writesTheIdentity_andTheNextStartAccepts() throws Exception {
        assertThat(IdentityFile.isEmpty(data)).isTrue();

        IdentityFile first = IdentityFile.check(original());
        first.saveIncarnation("incarnation-1");

        assertThat(IdentityFile.isEmpty(data)).isFalse();
        assertThat(IdentityFile.check(original()).cluster().incarnation()).isEqualTo("incarnation-1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a | other | 1 | a:1 b:2 c:3 | cluster.name is test and not other",
                "a | test  | 3 | a:1 b:2 c:3 | cluster.shards is 1 and not 3",
                "a | test  | 4 | a:1 b:2 c:3 | cluster.shards is 1 and not 4",
                "b | test  | 1 | a:1 b:2 c:3 | node.id is a and not b",
                "a | test  | 1 | a:1 b:2     | the ids under nodes is [a, b, c] and not [a, b]",
                "a | test  | 1 | a:1 b:2 d:3 | the ids under nodes is [a, b, c] and not [a, b, d]",
                "a | test  | 1 | a:1 b:9 c:3 | nodes[b].raft is localhost:2 and not localhost:9",
            })
    void check_ofAnEditedConfiguration_refusesTheStart(
            String nodeId, String name, int shards, String nodes, String message) throws Exception {
        IdentityFile.check(original());

        assertThatThrownBy(() -> IdentityFile.check(config(nodeId, name, shards, nodes)))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(message)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void check_ofAnExistingFile_readsItsFormat() throws Exception {
        Files.writeString(data.resolve("identity.json"), """
                {"nodeId": "a",
                 "cluster": {"clusterName": "test", "incarnation": "first", "shards": 1, "nodeIds": ["a", "b", "c"]},
                 "raftAddresses": {"a": "localhost:1", "b": "localhost:2", "c": "localhost:3"}}
                """);

        assertThat(IdentityFile.check(original()).cluster().incarnation()).isEqualTo("first");
    }

    @Test
    void check_ofADamagedFile_saysSo() throws Exception {
        Files.writeString(data.resolve("identity.json"), "{");

        assertThatThrownBy(() -> IdentityFile.check(original()))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("identity.json is not readable");
    }

    private MembershipConfig original() {
        return config("a", "test", 1, "a:1 b:2 c:3");
    }

    /** @param nodes each node as {@code id:raftPort} */
    private MembershipConfig config(String nodeId, String name, int shards, String nodes) {
        List<RaftMember> members = Stream.of(nodes.split(" "))
                .map(node -> node.split(":"))
                .map(parts -> new RaftMember(parts[0], "localhost:" + parts[1], ""))
                .toList();
        List<String> ids = members.stream().map(RaftMember::id).toList();
        return new MembershipConfig(nodeId, data, new ClusterIdentity(name, "", shards, ids), members);
    }
}
