package io.muster.raft.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.ClusterIdentity;
import io.muster.raft.NodesInProcess;
import io.muster.raft.apply.StoredGroups;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.join.SurvivingShards;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts and recoveries of nodes whose logs are torn or damaged. */
@Timeout(120)
final class DamagedLogTest {
    private static final ClusterIdentity ONE_NODE = new ClusterIdentity("test", "", 1, List.of("n1"));

    @TempDir
    private Path dir;

    @Test
    void tornTail_isLeftOutOfARecovery_andCutOffAtTheStart() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            // Given the first page of an entry of 5,000 bytes, and zeros in place of the second
            nodes.write(1);
            nodes.stop("n1");
            byte[] torn = new byte[8_192];
            Arrays.fill(torn, 0, 4_096 - (int) Files.size(openSegment(nodes, "n1")), (byte) 8);
            torn[0] = (byte) 0x88;
            torn[1] = 0x27;
            Files.write(openSegment(nodes, "n1"), torn, StandardOpenOption.APPEND);
            try (SurvivingShards shards = SurvivingShards.read(nodes.directory("n1"), ONE_NODE)) {
                assertThat(new StoredGroups(() -> shards.store(0)).load("g").records())
                        .containsExactly(NodesInProcess.epoch(1));
            }

            // When
            nodes.start("n1");

            // Then
            assertThat(nodes.records(nodes.leader())).containsExactly(NodesInProcess.epoch(1));
            nodes.write(2);
            assertThat(nodes.fatal()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void node_thatCrashedInATruncation_startsAgainAndAgain() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            // Given
            nodes.write(1);
            nodes.stop("n1");
            Path segment = openSegment(nodes, "n1");
            Path misnamed = Files.move(segment, segment.resolveSibling("log_0-99"));

            // When
            for (int epoch = 2; epoch <= 3; epoch++) {
                nodes.start("n1");
                nodes.write(epoch);
                nodes.stop("n1");
            }

            // Then
            assertThat(misnamed).doesNotExist();
            assertThat(nodes.fatal()).isEmpty();
        }
    }

    @Test
    @Tag("full")
    void appliedEntry_thatLooksTorn_isRefusedInOneLine_andNothingChanges() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            // Given
            nodes.write(1);
            nodes.stop("n1");
            Path segment = openSegment(nodes, "n1");
            byte[] bytes = Files.readAllBytes(segment);
            Files.write(segment, Arrays.copyOf(bytes, bytes.length - 10));
            Map<Path, Integer> before = contents();

            // Then
            assertThatThrownBy(() -> nodes.start("n1"))
                    .rootCause()
                    .message()
                    .contains("is damaged", segment.toString(), "empty the data directory")
                    .hasLineCount(1);
            assertThatThrownBy(() -> SurvivingShards.read(nodes.directory("n1"), ONE_NODE))
                    .hasMessageContaining("is damaged");
            assertThat(contents()).isEqualTo(before);

            // When an operator who has no other node gives the entry up
            int offset = new RaftLogFiles(segment.getParent())
                    .damageAfter(-1)
                    .orElseThrow()
                    .at()
                    .offset();
            Files.write(segment, Arrays.copyOf(bytes, offset));
            nodes.start("n1");

            // Then the store still has it
            assertThat(nodes.records(nodes.leader())).containsExactly(NodesInProcess.epoch(1));
            nodes.write(2);
        }
    }

    @Test
    @Tag("full")
    void lastEntry_thatMayHaveBeenAcknowledged_isFetchedBeforeTheNodeVotes() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 3)) {
            // Given a flipped bit in an entry that no store on the disk has yet
            nodes.write(1);
            nodes.awaitEqualStores();
            String one = nodes.follower();
            nodes.kill(one);
            FileTrees.delete(nodes.directory(one).resolve("stores"));
            byte[] bytes = Files.readAllBytes(openSegment(nodes, one));
            bytes[bytes.length - 10] ^= 1;
            Files.write(openSegment(nodes, one), bytes);

            // When
            nodes.start(one);

            // Then
            assertThat(nodes.records(one)).containsExactly(NodesInProcess.epoch(1));
            assertThat(nodes.directory(one).resolve("set-aside")).isNotEmptyDirectory();
        }
    }

    private static Path openSegment(NodesInProcess nodes, String id) throws IOException {
        return FileTrees.list(new ShardDirectories(nodes.directory(id), RaftConfig.groupId("test", 0)).log()).stream()
                .filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                .findFirst()
                .orElseThrow();
    }

    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
