package io.muster.raft.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.NodeDirectory;
import io.muster.raft.RatisNode;
import io.muster.raft.StandaloneNodes;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.RaftMember;
import io.muster.support.FileTrees;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Nodes with two shards in this process, on real Ratis, whose directory is changed without the admin service's rules. */
final class ChangingNodes implements AutoCloseable {
    static final int SHARDS = 2;
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path dir;
    private final Map<String, RaftMember> addresses = new ConcurrentSkipListMap<>();
    private final Map<String, RatisNode> running = new ConcurrentSkipListMap<>();
    private final Map<String, String> removals = new ConcurrentHashMap<>();
    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private final ExecutorService starts = Executors.newCachedThreadPool();
    private final List<String> founders;

    /** Founds a cluster. */
    ChangingNodes(Path dir, String... ids) throws IOException {
        this.dir = dir;
        this.founders = List.of(ids);
        for (String id : ids) {
            move(id);
        }
        start(ids);
    }

    /** Gives a node a new address, and returns it. */
    String move(String id) {
        String address = "127.0.0.1:" + TestPorts.findOne();
        addresses.put(id, new RaftMember(id, address, ""));
        return address;
    }

    String address(String id) {
        return addresses.get(id).address();
    }

    /** Starts nodes at once, and waits for all. Each one's file lists the founders and itself. */
    void start(String... ids) {
        CompletableFuture.allOf(Stream.of(ids).map(this::starting).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    CompletableFuture<Void> starting(String id) {
        return CompletableFuture.runAsync(() -> startOne(id), starts).orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private void startOne(String id) {
        try {
            List<RaftMember> listed = Stream.concat(founders.stream(), Stream.of(id))
                    .distinct()
                    .map(addresses::get)
                    .toList();
            RatisNode node = StandaloneNodes.start(
                    config(id, listed), (reason, cause) -> fatal.add(id + ": " + reason + ": " + cause));
            removals.remove(id);
            running.put(id, node);
            node.changes().start(new TestHost(id, node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RaftConfig config(String id, List<RaftMember> listed) throws IOException {
        return new RaftConfig(
                new RaftConfig.Cluster("test", SHARDS, null, listed),
                new RaftConfig.Self(id, Files.createDirectories(dir.resolve(id)), ""),
                new RaftConfig.Timing(500, 1_000, true, false, false, 5),
                Set.of());
    }

    private final class TestHost implements NodeChanges.Host {
        private final String id;
        private final RatisNode node;

        TestHost(String id, RatisNode node) {
            this.id = id;
            this.node = node;
        }

        @Override
        public void handOver(int shard) throws IOException {
            node.transfers(shard).moveTo("");
        }

        @Override
        public void onRemoved(String reason) {
            removals.put(id, reason);
        }

        @Override
        public void onSuperseded(String reason) {
            fatal.add(id + ": " + reason);
        }
    }

    void stop(String... ids) throws IOException {
        for (String id : ids) {
            running.remove(id).close();
        }
    }

    void wipe(String id) throws IOException {
        FileTrees.delete(dir.resolve(id));
    }

    RatisNode node(String id) {
        return running.get(id);
    }

    String leader(int shard) {
        return await("a leader")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> running.keySet().stream()
                                .filter(id -> node(id).division(shard).getInfo().isLeaderReady())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    NodeDirectory directory() {
        return node(leader(0)).changes().view().directory();
    }

    /** Stores the next version of the directory. */
    void change(UnaryOperator<NodeDirectory> change) {
        NodeDirectory next = change.apply(directory().of("incarnation"));
        await("the change is stored")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> node(leader(0)).changes().propose(next).join()
                        || directory().version() > next.version());
    }

    /** Waits until a live node knows of its removal, and stops it. */
    void awaitRemoval(String id) throws IOException {
        await(id + " knows of its removal").atMost(TIMEOUT).until(() -> removals.containsKey(id));
        stop(id);
    }

    /** Waits until the change is finished, and every running node has these voters in every shard and the same stores. */
    void awaitVoters(String... memberIds) {
        await().atMost(TIMEOUT).ignoreException(IllegalStateException.class).untilAsserted(() -> {
            assertThat(directory().isChanging()).isFalse();
            assertThat(directory().wantedVoters()).containsExactly(memberIds);
            for (RatisNode node : running.values()) {
                for (int shard = 0; shard < SHARDS; shard++) {
                    assertThat(ShardVoters.of(node.division(shard))).containsExactly(memberIds);
                    assertThat(node.store(shard).digest())
                            .isEqualTo(node(leader(shard)).store(shard).digest());
                }
            }
        });
        assertThat(fatal).isEmpty();
    }

    @Override
    public void close() throws IOException {
        starts.shutdownNow();
        stop(running.keySet().toArray(String[]::new));
    }
}
