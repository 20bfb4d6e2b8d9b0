package io.muster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupRecord;
import io.muster.raft.apply.StoredGroups;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.RaftMember;
import io.muster.raft.files.StoreThatIsKilled;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LeadershipListener;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ProposalOutcome.Applied;
import io.muster.runtime.log.ProposalOutcome.Verdict;
import io.muster.runtime.log.Token;
import io.muster.security.ClusterSecret;
import io.muster.storage.AppliedIndex;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Nodes in this process, on real disks and real sockets, with one shard whose group {@code g} is written to. */
public final class NodesInProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final ClusterSecret SECRET = new ClusterSecret("known to this cluster only");

    private final Path dir;
    private final List<RaftMember> members;
    private final Map<String, RatisNode> nodes = new ConcurrentSkipListMap<>();
    private final Map<String, AtomicLong> terms = new ConcurrentSkipListMap<>();
    private final ConcurrentLinkedQueue<String> fatal = new ConcurrentLinkedQueue<>();
    private final ExecutorService startThreads = Executors.newCachedThreadPool();
    private final Map<List<String>, RaftLink> links = new HashMap<>();
    private RaftConfig.Timing pace = new RaftConfig.Timing(300, 600, true, false, false, 20);
    private String clusterName = "test";
    private long sequence;
    private long sequenceTerm;
    /** The next stops are kills: no last snapshot. */
    private volatile boolean killed;

    private volatile long logLimitBytes = Long.MAX_VALUE;
    private volatile Runnable beforeApply = () -> {};
    private volatile Consumer<String> beforeOpen = id -> {};

    private NodesInProcess(Path dir, List<RaftMember> members) {
        this.dir = dir;
        this.members = members;
    }

    /** Founds a cluster of nodes {@code n1} and so on, each with a directory of its name. */
    public static NodesInProcess found(Path dir, int count) throws IOException {
        NodesInProcess all = layOut(dir, count, false);
        all.startAll();
        return all;
    }

    /** Founds a cluster whose Raft group no other test has. */
    public static NodesInProcess found(Path dir, int count, String clusterName, RaftConfig.Timing pace)
            throws IOException {
        NodesInProcess all = layOut(dir, count, false);
        all.clusterName = clusterName;
        all.pace = pace;
        all.startAll();
        return all;
    }

    /** Chooses the addresses of a cluster, and starts no node. */
    static NodesInProcess prepare(Path dir, int count) throws IOException {
        return layOut(dir, count, false);
    }

    /** Founds a cluster of three whose connections can be {@linkplain #refuse refused}. */
    public static NodesInProcess foundWithLinks(Path dir, RaftConfig.Timing pace) throws IOException {
        NodesInProcess all = layOut(dir, 3, true);
        all.pace = pace;
        all.startAll();
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ofSeconds(1))
                .pollInterval(Duration.ofSeconds(2))
                .until(all::electFirstLeader);
        return all;
    }

    /** A first election that fails is repeated after the ordinary timeout, which some tests make endless. */
    private boolean electFirstLeader() throws IOException {
        if (!isLed()
                && nodes.values().stream()
                        .allMatch(node -> node.status(0).role().equals("FOLLOWER"))) {
            stop("n1");
            start("n1");
        }
        return isLed();
    }

    private static NodesInProcess layOut(Path dir, int count, boolean linked) throws IOException {
        List<RaftMember> members = new ArrayList<>();
        List<Integer> ports = TestPorts.find(count);
        for (int i = 0; i < count; i++) {
            members.add(new RaftMember("n" + (i + 1), "127.0.0.1:" + ports.get(i), ""));
        }
        NodesInProcess all = new NodesInProcess(dir, members);
        for (int to = 0; linked && to < count; to++) {
            all.linkTo(members.get(to).id(), ports.get(to));
        }
        return all;
    }

    private void linkTo(String to, int port) throws IOException {
        for (String from : ids()) {
            if (!from.equals(to)) {
                links.put(List.of(from, to), new RaftLink(port));
            }
        }
    }

    private List<RaftMember> membersSeenBy(String id) {
        return members.stream()
                .map(member -> Optional.ofNullable(links.get(List.of(id, member.id())))
                        .map(link -> new RaftMember(member.id(), link.address(), ""))
                        .orElse(member))
                .toList();
    }

    /** Ends the connections that one node has opened to another, and refuses new ones. */
    public void refuse(String from, String to) throws IOException {
        Optional.ofNullable(links.get(List.of(from, to))).orElseThrow().close();
    }

    /** Starts all nodes at once: those with empty directories wait for each other. */
    void startAll() {
        CompletableFuture.allOf(
                        members.stream().map(member -> starting(member.id())).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** Starts a node on a thread of its own. */
    CompletableFuture<Void> starting(String id) {
        return CompletableFuture.runAsync(() -> start(id), startThreads)
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    public List<String> ids() {
        return members.stream().map(RaftMember::id).toList();
    }

    public RatisNode node(String id) {
        return Optional.ofNullable(nodes.get(id)).orElseThrow();
    }

    String address(String id) {
        return members.get(ids().indexOf(id)).address();
    }

    public Path directory(String id) {
        return dir.resolve(id);
    }

    boolean isLed() {
        return terms.values().stream().anyMatch(term -> term.get() != 0);
    }

    /** The term that a node leads in, 0 if it does not lead. */
    public long term(String id) {
        return Optional.ofNullable(terms.get(id)).orElseThrow().get();
    }

    /** What ended nodes against their will, as it was said. */
    public List<String> fatal() {
        return List.copyOf(fatal);
    }

    /** As {@link #fatal}, which is empty afterwards. */
    List<String> takeFatal() {
        List<String> taken = fatal();
        fatal.clear();
        return taken;
    }

    public List<GroupRecord> records(String id) {
        return new StoredGroups(() -> node(id).store(0)).load("g").records();
    }

    /** The token of what the leader has applied last. */
    public Token token() {
        return new StoredGroups(() -> node(leader()).store(0)).load("g").token();
    }

    /** For the nodes that start from now on. */
    void limitLogs(long bytes) {
        logLimitBytes = bytes;
    }

    public void start(String id) {
        try {
            startOne(id);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void startOne(String id) throws IOException {
        Path directory = dir.resolve(id);
        Files.createDirectories(directory);
        AtomicLong term = new AtomicLong();
        terms.put(id, term);
        RaftConfig config = new RaftConfig(
                new RaftConfig.Cluster(clusterName, 1, SECRET, membersSeenBy(id)),
                new RaftConfig.Self(id, directory, ""),
                pace,
                Set.of());
        RatisNode node = StandaloneNodes.start(
                config,
                store -> openStore(id, store),
                logLimitBytes,
                (reason, cause) -> fatal.add(reason + ": " + cause));
        node.listen(0, new LeadershipListener() {
            @Override
            public void leaderReady(long newTerm) {
                term.set(newTerm);
            }

            @Override
            public void leaderLost() {
                term.set(0);
            }
        });
        nodes.put(id, node);
    }

    /** Every node runs this before it applies an entry. */
    void beforeApply(Runnable step) {
        beforeApply = step;
    }

    /** Every node runs this with its id before it opens a store. */
    void beforeOpen(Consumer<String> step) {
        beforeOpen = step;
    }

    private ShardStore openStore(String id, Path directory) {
        beforeOpen.accept(id);
        return new DelegatingStore(StoreThatIsKilled.factory(() -> killed).open(directory)) {
            @Override
            public void apply(StoreBatch batch, AppliedIndex applied) {
                beforeApply.run();
                super.apply(batch, applied);
            }
        };
    }

    public void stop(String id) throws IOException {
        nodes.remove(id).close();
        terms.get(id).set(0);
    }

    /** Stops a node whose store has been flushed, without the snapshot that a clean stop takes. */
    public void kill(String id) throws IOException {
        killed = true;
        stop(id);
        killed = false;
    }

    public String leader() {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () -> terms.entrySet().stream()
                                .filter(entry -> entry.getValue().get() > 0)
                                .max(Comparator.comparingLong(
                                        entry -> entry.getValue().get()))
                                .map(Map.Entry::getKey)
                                .orElse(""),
                        id -> !id.isEmpty());
    }

    public String follower() {
        String leader = leader();
        return nodes.keySet().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /** Writes until the guard says that it is applied. */
    public void write(int groupEpoch) {
        write(epoch(groupEpoch));
    }

    void write(GroupRecord record) {
        await().atMost(TIMEOUT).until(() -> {
            String leader = leader();
            long term = terms.get(leader).get();
            sequence = term == sequenceTerm ? sequence + 1 : 1;
            sequenceTerm = term;
            LogEntry entry = new LogEntry(term, sequence, List.of(new GroupBatch("g", token(), List.of(record))));
            ProposalOutcome outcome = nodes.get(leader).log(0).propose(entry).join();
            return outcome.equals(new Applied(List.of(Verdict.APPLIED)));
        });
    }

    public void awaitEqualStores() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .ignoreException(IllegalStateException.class) // no store while a snapshot is being installed
                .untilAsserted(() -> assertThat(nodes.values().stream()
                                .map(node ->
                                        HexFormat.of().formatHex(node.store(0).digest()))
                                .distinct())
                        .hasSize(1));
    }

    public static GroupRecord epoch(int groupEpoch) {
        return new ConsumerGroupRecord.GroupSet(groupEpoch, groupEpoch, 0);
    }

    /** Leaves of a node's term and vote what a full disk does. */
    void emptyMetadata(String id) throws IOException {
        for (Path file : metadata(id)) {
            Files.write(file, new byte[0]);
        }
    }

    /** Deletes a node's term and vote. */
    void deleteMetadata(String id) throws IOException {
        for (Path file : metadata(id)) {
            Files.delete(file);
        }
    }

    private List<Path> metadata(String id) throws IOException {
        try (Stream<Path> files = Files.walk(directory(id).resolve("raft"))) {
            return files.filter(each -> each.endsWith("raft-meta")).toList();
        }
    }

    @Override
    public void close() throws IOException {
        startThreads.shutdownNow();
        for (RatisNode node : nodes.values()) {
            node.close();
        }
        for (RaftLink link : links.values()) {
            link.close();
        }
    }
}
