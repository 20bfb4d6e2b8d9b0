package io.muster.raft.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.raft.NodesInProcess;
import io.muster.raft.config.RaftConfig;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three real Ratis nodes. Most stories use an election timeout that never ends, so only the fast path can elect a leader. */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
@Tag("full")
final class FastFailoverTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final RaftConfig.Timing NO_TIMEOUT =
            new RaftConfig.Timing(600_000, 1_200_000, true, false, false, 1_000);

    @TempDir
    Path dir;

    private NodesInProcess nodes;
    private String leader;
    private long term;

    /** The follower that is preferred when the logs are equal. */
    private String first;

    private String second;

    @AfterEach
    void close() throws IOException {
        nodes.close();
        assertThat(nodes.fatal()).isEmpty();
    }

    @Test
    void deadLeader_isReplacedInOneElection_byTheLongestLog() throws IOException {
        // Given that the preferred follower lacks an entry
        found(NO_TIMEOUT);
        nodes.refuse(leader, first);
        nodes.write(2);

        // When
        nodes.refuse(first, leader);
        nodes.refuse(second, leader);
        nodes.kill(leader);

        // Then
        assertThat(nodes.leader()).isEqualTo(second);
        assertThat(nodes.term(second)).isEqualTo(term + 1);
        assertThat(nodes.records(second)).containsExactly(NodesInProcess.epoch(2));
    }

    @Test
    void liveLeader_staysWhileItReachesAFollower_andStoresNothingOnceReplaced() throws IOException {
        // Given a port that refuses both followers, and one follower that has lost the leader's stream as well
        found(NO_TIMEOUT);
        nodes.refuse(first, leader);
        nodes.refuse(second, leader);
        nodes.refuse(leader, first);
        assertNoElection();
        GroupBatch late = new GroupBatch("g", nodes.token(), List.of(NodesInProcess.epoch(99)));

        // When
        nodes.refuse(leader, second);
        await().atMost(TIMEOUT).until(() -> nodes.term(first) == term + 1);

        // Then the old leader still believes that it leads, and its decisions count nowhere
        assertThat(nodes.term(leader)).isEqualTo(term);
        CompletableFuture<ProposalOutcome> outcome =
                nodes.node(leader).log(0).propose(new LogEntry(term, 1_000, List.of(late)));
        nodes.write(2);
        assertThat(nodes.records(leader)).containsExactly(NodesInProcess.epoch(1));
        assertThat(nodes.records(first)).containsExactly(NodesInProcess.epoch(2));
        nodes.stop(leader);
        assertThat(outcome).succeedsWithin(TIMEOUT).isInstanceOf(ProposalOutcome.Unknown.class);
    }

    @Test
    void leaderWhosePortAccepts_isLeftToTheTimeout() throws IOException {
        // Given
        found(NO_TIMEOUT);

        // When
        nodes.refuse(leader, first);
        nodes.refuse(leader, second);

        // Then
        assertNoElection();
    }

    @Test
    void twoCandidates_splitTheVote_andALaterElectionLosesNothing() throws IOException {
        // Given
        found(new RaftConfig.Timing(500, 1_000, false, false, false, 1_000));
        RaftServer.Division one = nodes.node(first).division(0);
        RaftServer.Division other = nodes.node(second).division(0);

        // When both stand before either gets the other's request: Ratis votes under the division's lock
        synchronized (one) {
            synchronized (other) {
                nodes.refuse(leader, first);
                nodes.refuse(leader, second);
                nodes.refuse(first, leader);
                nodes.refuse(second, leader);
                assertThat(stand(one)).isTrue();
                assertThat(stand(other)).isTrue();
            }
        }
        nodes.kill(leader);

        // Then
        String next = nodes.leader();
        assertThat(nodes.term(next)).isGreaterThan(term + 1);
        assertThat(nodes.records(next)).containsExactly(NodesInProcess.epoch(1));
        nodes.write(2);
        nodes.awaitEqualStores();
    }

    private boolean stand(RaftServer.Division division) throws IOException {
        return new ElectionCalls(division)
                .startElection(RaftPeerId.valueOf(leader), division.getRaftLog().getLastEntryTermIndex());
    }

    private void found(RaftConfig.Timing pace) throws IOException {
        nodes = NodesInProcess.foundWithLinks(dir, pace);
        nodes.write(1);
        await().atMost(TIMEOUT).until(this::levelLogs);
        leader = nodes.leader();
        term = nodes.term(leader);
        List<String> followers =
                nodes.ids().stream().filter(id -> !id.equals(leader)).toList();
        first = followers.get(0);
        second = followers.get(1);
    }

    /** Without a timeout there are no heartbeats either: only a new entry makes the leader retry a follower. */
    private boolean levelLogs() {
        long lengths = nodes.ids().stream()
                .map(id -> nodes.node(id).division(0).getRaftLog().getNextIndex())
                .distinct()
                .count();
        if (lengths > 1) {
            nodes.write(1);
        }
        return lengths == 1;
    }

    private void assertNoElection() {
        await().during(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.ids())
                        .allMatch(id -> nodes.node(id).status(0).term() == term));
    }
}
