package io.muster.raft.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.raft.config.RaftMember;
import io.muster.raft.peer.NodesView;
import io.muster.raft.peer.RaftMessages;
import io.muster.raft.peer.RaftPeers;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes of nodes that are interrupted, undone, or meet old and empty disks. */
@Timeout(300)
@Tag("full")
final class NodeChangesTest {
    @TempDir
    private Path dir;

    @Test
    void replace_atTheSameAddress_refusesTheOldData_andSurvivesAChangeOfLeader() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1", "n2", "n3")) {
            // Given
            nodes.awaitVoters("n1", "n2", "n3");
            nodes.stop("n3");

            // When
            nodes.change(directory -> directory.adding("n3", nodes.address("n3"), ""));
            String leader = nodes.leader(0);
            nodes.stop(leader);
            nodes.start(leader);
            await().atMost(ChangingNodes.TIMEOUT).until(() -> nodes.directory().hasRemoved("n3"));

            // Then
            assertThatThrownBy(() -> nodes.start("n3"))
                    .hasRootCauseInstanceOf(NotAMemberException.class)
                    .hasMessageContaining("was replaced");
            nodes.wipe("n3");
            nodes.start("n3");
            nodes.awaitVoters("n1", "n2", "n3~1");
        }
    }

    @Test
    void follower_thatIsSentALogFromTheSecondEntryOn_catchesUp() throws Exception {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1", "n2")) {
            // Given logs that have lost only their first segment, with the one entry of the first term
            nodes.awaitVoters("n1", "n2");
            nodes.stop("n1", "n2");
            nodes.start("n1", "n2");
            for (String id : List.of("n1", "n2")) {
                RaftServer.Division division = nodes.node(id).division(0);
                await().atMost(ChangingNodes.TIMEOUT)
                        .until(() -> division.getStateMachine().takeSnapshot() > 0);
                division.getRaftLog().purge(0).join();
                assertThat(division.getRaftLog().getStartIndex()).isPositive();
            }

            // When the leader takes an ALREADY_INSTALLED, which names no index, for a snapshot at index 0
            followerOf(nodes.node(nodes.leader(0)).division(0)).setSnapshotIndex(0);
            String address = nodes.move("n3");

            nodes.change(directory -> directory.adding("n3", address, ""));

            // Then the follower has acknowledged the entry
            assertThat(nodes.directory().isChanging()).isTrue();
        }
    }

    /** What a leader knows of its only follower, which Ratis has no public way to reach. */
    private static FollowerInfo followerOf(RaftServer.Division leader) throws ReflectiveOperationException {
        Object found = leader;
        for (String name : List.of("getRole", "getLeaderStateNonNull", "getLogAppenders")) {
            Method method = found.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            found = method.invoke(found);
        }
        return ((Stream<?>) found)
                .map(appender -> ((LogAppender) appender).getFollower())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void add_afterSnapshotsAndARestartOfAll_isFinished_andAWipedNodeAsksTheNewcomerToo() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1", "n2", "n3")) {
            // Given
            String address = nodes.move("n4");
            nodes.change(directory -> directory.adding("n4", address, ""));
            nodes.stop("n1", "n2", "n3");
            nodes.start("n1", "n2", "n3");

            // When
            nodes.start("n4");
            nodes.awaitVoters("n1", "n2", "n3", "n4~1");
            nodes.stop("n1", "n4");
            nodes.wipe("n1");
            nodes.start("n4");
            nodes.start("n1");
            nodes.awaitVoters("n1", "n2", "n3", "n4~1");

            // Then
            String fifth = nodes.move("n5");
            nodes.change(directory -> directory.adding("n5", fifth, ""));
            nodes.start("n5");
            nodes.awaitVoters("n1", "n2", "n3", "n4~1", "n5~3");
            nodes.stop("n1", "n5");
            nodes.wipe("n1");
            CompletableFuture<Void> wiped = nodes.starting("n1");
            await("n1 waits for n5, which its file does not name")
                    .during(Duration.ofSeconds(4))
                    .atMost(ChangingNodes.TIMEOUT)
                    .untilAsserted(() -> assertThat(wiped).isNotDone());
            nodes.start("n5");
            wiped.join();
            nodes.awaitVoters("n1", "n2", "n3", "n4~1", "n5~3");
        }
    }

    @Test
    void add_thatOnlyOneShardHasFinished_isUndone_andRepeatedAtAnotherAddress() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1", "n2", "n3")) {
            // Given
            String first = nodes.move("n4");
            nodes.change(directory -> directory.adding("n4", first, ""));
            String leader = nodes.leader(0);
            if (nodes.leader(1).equals(leader)) {
                nodes.node(leader).transfers(1).moveTo("");
            }
            String stalled = nodes.leader(1);
            nodes.node(stalled).changes().close();
            nodes.start("n4");
            await().atMost(ChangingNodes.TIMEOUT)
                    .until(() -> ShardVoters.of(nodes.node(stalled).division(0)).contains("n4~1"));
            assertThat(nodes.node("n4").status(1).role()).isEqualTo("LISTENER");
            assertThat(nodes.directory().isChanging()).isTrue();

            // When
            nodes.change(directory -> directory.removing("n4"));
            nodes.stop("n4", stalled);
            nodes.start(stalled);
            nodes.awaitVoters("n1", "n2", "n3");

            // Then
            assertThatThrownBy(() -> nodes.start("n4")).hasMessageContaining("was removed");
            nodes.wipe("n4");
            String second = nodes.move("n4");
            CompletableFuture<Void> early = nodes.starting("n4");
            nodes.change(directory -> directory.adding("n4", second, ""));
            early.join();
            nodes.awaitVoters("n1", "n2", "n3", "n4~4");
        }
    }

    @Test
    void singleNode_getsASecond_andHandsEverythingOverToIt() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1")) {
            // Given
            String address = nodes.move("n2");
            nodes.change(directory -> directory.adding("n2", address, ""));
            nodes.start("n2");
            nodes.awaitVoters("n1", "n2~1");

            // When
            nodes.change(directory -> directory.removing("n1"));
            nodes.awaitRemoval("n1");

            // Then
            nodes.awaitVoters("n2~1");
            nodes.stop("n2");
            nodes.start("n2");
            nodes.awaitVoters("n2~1");
        }
    }

    @Test
    void joiningNode_whoseLeaderDiesAtItsPromotion_votesButDoesNotStand_andIsPromotedByTheNext() throws Exception {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1")) {
            // Given a leader in a later term, whose steps the test takes
            String address = nodes.move("n2");
            nodes.change(directory -> directory.adding("n2", address, ""));
            nodes.stop("n1");
            nodes.start("n1");
            nodes.node("n1").changes().close();
            nodes.start("n2");
            try (RaftMessages toNew = new RaftMessages("n1", "n2~1", address);
                    RaftMessages toOld = new RaftMessages("n2~1", "n1", nodes.address("n1"))) {
                // When shard 0 has counted it as caught up, shard 1 not yet, and no entry follows
                toNew.heartbeat(0, nodes.node("n2").status(0).term(), false);
                toNew.heartbeat(1, nodes.node("n2").status(1).term(), true);
                await("the election timeout")
                        .atMost(ChangingNodes.TIMEOUT)
                        .until(() -> nodes.node("n2").division(0).getInfo().isCandidate());

                // Then
                for (int shard = 0; shard < ChangingNodes.SHARDS; shard++) {
                    assertThat(toNew.preVote(shard, 100).getServerReply().getSuccess())
                            .isTrue();
                    assertThat(toOld.preVote(shard, 0).getShouldShutdown()).isFalse();
                }
            }
            nodes.stop("n1");
            nodes.start("n1");
            nodes.awaitVoters("n1", "n2~1");
        }
    }

    @Test
    void directories_areCompared_withoutWaitingOutAPeerThatHangs() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1");
                ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // Given
            List<RaftMember> members = List.of(
                    new RaftMember("n1", nodes.address("n1"), ""),
                    new RaftMember("n2", "127.0.0.1:" + hung.getLocalPort(), ""),
                    new RaftMember("n3", nodes.move("n3"), ""));
            try (RaftPeers peers = new RaftPeers(
                    nodes.config("n3", members), KnownNodes.of(RaftMember.directoryOf(members)), () -> "")) {
                // When
                Collection<NodesView> views = assertTimeoutPreemptively(
                        Duration.ofSeconds(30), () -> peers.compareDirectories(Duration.ofMinutes(1)));

                // Then
                assertThat(views).hasSize(1);
            }
        }
    }

    @Test
    void twoChangesOfOneVersion_onlyTheFirstCounts() throws IOException {
        try (ChangingNodes nodes = new ChangingNodes(dir, "n1")) {
            NodeDirectory base = nodes.directory().of("incarnation");
            NodeChanges changes = nodes.node("n1").changes();

            CompletableFuture<Boolean> first = changes.propose(base.adding("n2", nodes.move("n2"), ""));
            CompletableFuture<Boolean> second = changes.propose(base.adding("n3", nodes.move("n3"), ""));

            assertThat(List.of(first.join(), second.join())).containsExactly(true, false);
            assertThat(nodes.directory().wantedVoters()).containsExactly("n1", "n2~1");
        }
    }
}
