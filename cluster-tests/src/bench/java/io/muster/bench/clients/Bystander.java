package io.muster.bench.clients;

import io.muster.bench.load.LoadTopic;
import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.servers.Contender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An established group of Java consumers at default settings, which shows what a load does to others. */
public final class Bystander implements AutoCloseable {
    /** Its topic needs as many partitions. */
    public static final int MEMBERS = 3;

    public static final String CONDITIONS =
            " The bystander is a group of 3 Java consumers that each call commitSync once a second,"
                    + " on Muster through a follower's gateway.";

    private static final List<String> HEADINGS =
            List.of("bystander's median commit, ms", "p90, ms", "worst, ms", "its failures", "its lost partitions");
    private static final Logger LOG = LoggerFactory.getLogger(Bystander.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration COMMIT_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration START_LIMIT = Duration.ofMinutes(1);

    private record Commit(long startNanos, CompletableFuture<Long> endNanos) {}

    private final String id = "bystander-" + UUID.randomUUID();
    private final String server;
    private final List<Member> members = new ArrayList<>();
    private final List<Commit> commits = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger lostPartitions = new AtomicInteger();
    private volatile boolean closing;

    private Bystander(String server) {
        this.server = server;
    }

    /** Bootstraps from the contender's first server only. Returns when each member has a partition and has committed. */
    public static Bystander start(Contender contender, LoadTopic topic) {
        Bystander bystander = new Bystander(contender.firstServer());
        try {
            bystander.establish(topic);
            return bystander;
        } catch (RuntimeException e) {
            bystander.close();
            throw e;
        }
    }

    /** A table's own figures, and then those that {@link #reading} adds. */
    public static Figure[] figuresAfter(Figure... own) {
        return Stream.concat(Stream.of(own), HEADINGS.stream().map(Figure::of)).toArray(Figure[]::new);
    }

    /** For a row of such a table that has no bystander of its own. */
    public static Reading noReading(String row, double... own) {
        DoubleStream blanks = HEADINGS.stream().mapToDouble(heading -> Double.NaN);
        return Reading.of(row, DoubleStream.concat(DoubleStream.of(own), blanks).toArray());
    }

    public String groupId() {
        return id;
    }

    public boolean isAt(Contender contender) {
        return server.equals(contender.firstServer());
    }

    /** Whether a commit of each member has succeeded after this {@link System#nanoTime}. */
    public boolean hasCommittedAfter(long nanos) {
        return members.stream().allMatch(member -> member.committedNanos - nanos > 0);
    }

    /** Forgets the commits that have ended. */
    public void startClock() {
        commits.removeIf(commit -> commit.endNanos().isDone());
    }

    /** A commit that has no answer yet counts with its age. Failures and lost partitions are those since the last reading. */
    public Reading reading(String row, double... own) {
        double[] millis = commits.stream()
                .mapToDouble(commit -> (commit.endNanos().getNow(System.nanoTime()) - commit.startNanos()) / 1e6)
                .sorted()
                .toArray();
        DoubleStream felt = DoubleStream.of(
                quantile(millis, 0.5),
                quantile(millis, 0.9),
                quantile(millis, 1),
                failures.getAndSet(0),
                lostPartitions.getAndSet(0));
        return Reading.of(row, DoubleStream.concat(DoubleStream.of(own), felt).toArray());
    }

    @Override
    public void close() {
        closing = true;
        members.forEach(member -> member.consumer.wakeup());
        members.forEach(member -> member.ended.join());
        members.clear();
    }

    private void establish(LoadTopic topic) {
        for (int i = 0; i < MEMBERS; i++) {
            Member member = new Member();
            members.add(member);
            new Thread(() -> member.run(topic.name()), "bystander").start();
        }
        long start = System.nanoTime();
        Awaitility.await("the bystander's first commits")
                .atMost(START_LIMIT)
                .pollInSameThread()
                .until(() -> hasCommittedAfter(start));
        startClock();
    }

    private static double quantile(double[] sorted, double fraction) {
        return sorted.length == 0 ? Double.NaN : sorted[(int) Math.ceil(fraction * sorted.length) - 1];
    }

    private final class Member implements ConsumerRebalanceListener {
        private final KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", server, "group.id", id, "group.protocol", "consumer"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
        private long dueNanos = System.nanoTime();
        private volatile long committedNanos = System.nanoTime();

        void run(String topic) {
            try {
                consumer.subscribe(List.of(topic), this);
                while (!closing) {
                    pollAndCommit();
                }
                consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
            } finally {
                ended.complete(true);
            }
        }

        private void pollAndCommit() {
            try {
                consumer.poll(POLL);
                if (System.nanoTime() - dueNanos >= 0 && !consumer.assignment().isEmpty()) {
                    commit();
                }
            } catch (KafkaException e) {
                if (!closing) {
                    LOG.warn("a call of the bystander has failed", e);
                    failures.incrementAndGet();
                }
            }
        }

        /** Names the offsets, because a consumer without a position would send nothing. The topic is empty. */
        private void commit() {
            Commit commit = new Commit(System.nanoTime(), new CompletableFuture<>());
            commits.add(commit);
            dueNanos = commit.startNanos() + COMMIT_INTERVAL.toNanos();
            try {
                consumer.commitSync(consumer.assignment().stream()
                        .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));
                committedNanos = System.nanoTime();
            } finally {
                commit.endNanos().complete(System.nanoTime());
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            lostPartitions.addAndGet(partitions.size());
        }
    }
}
