package io.muster.cluster.migration;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.SteadyProducer;
import io.muster.cluster.soak.OffsetWatch;
import io.muster.cluster.soak.Violations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Groups that read one topic at 2,000 records a second, while their committed offsets are watched on the brokers. */
final class MigrationRun implements AutoCloseable {
    static final int PARTITIONS = 6;

    private final SteadyProducer writer;
    private final List<MigratingGroup> groups;
    private final Violations violations = new Violations();
    private final OffsetWatch offsets;

    /** Creates the topic on all brokers, and begins to write. */
    static MigrationRun onNewTopic(
            KafkaBrokers brokers, String bootstrap, String topic, List<MigratingGroup.Protocols> kinds)
            throws ExecutionException, InterruptedException {
        NumberedTopic.create(brokers.bootstrap(), topic, PARTITIONS, 1);
        return new MigrationRun(brokers, bootstrap, topic, kinds);
    }

    /** @param bootstrap where the groups' members connect */
    MigrationRun(KafkaBrokers brokers, String bootstrap, String topic, List<MigratingGroup.Protocols> kinds) {
        this.writer = startWriter(brokers, topic, 200, Duration.ofMillis(100));
        this.groups = kinds.stream()
                .map(kind -> new MigratingGroup(bootstrap, topic, kind))
                .toList();
        if (bootstrap.equals(brokers.bootstrap())) {
            groups.forEach(MigratingGroup::letCommitsFail);
        }
        this.offsets = new OffsetWatch(
                brokers.bootstrap(),
                groups.stream().map(MigratingGroup::id).toList(),
                violations,
                /* requireStable= */ true);
    }

    /** Writes to the {@link #PARTITIONS} partitions of a topic in turn, directly on the brokers. */
    static SteadyProducer startWriter(KafkaBrokers brokers, String topic, int recordsPerRound, Duration period) {
        ClientSettings settings =
                ClientSettings.at(brokers.bootstrap()).with("max.in.flight.requests.per.connection", 1);
        AtomicInteger next = new AtomicInteger();
        return SteadyProducer.atFixedRate(settings, period, producer -> {
            for (int i = 0; i < recordsPerRound; i++) {
                producer.send(topic, next.getAndIncrement() % PARTITIONS, "", "");
            }
        });
    }

    List<MigratingGroup> groups() {
        return groups;
    }

    /**
     * Starts classic members, and replaces them one by one.
     *
     * @param midway runs while the groups have members of both protocols
     */
    void upgrade(Runnable midway) {
        MigratingGroup.inEach(groups, MigratingGroup::startClassic);
        MigratingGroup.inEach(groups, group -> group.upgrade(0));
        midway.run();
        MigratingGroup.inEach(
                groups, group -> IntStream.range(1, MigratingGroup.MEMBERS).forEach(group::upgrade));
    }

    void downgrade() {
        MigratingGroup.inEach(
                groups, group -> IntStream.range(0, MigratingGroup.MEMBERS).forEach(group::downgrade));
    }

    /** Each group's longest pause of a partition since the last call. */
    Map<String, Duration> takeLongestPauses() {
        Map<String, Duration> pauses = new TreeMap<>();
        groups.forEach(group -> pauses.put(group.id(), group.read().takeLongestPause()));
        return pauses;
    }

    /** Stops writing, and fails unless every group reads every record and no offset has gone back. */
    void assertNothingIsLost() {
        long written = writer.finish();
        MigratingGroup.inEach(groups, group -> group.awaitRead(written));
        violations.assertNone();
    }

    @Override
    public void close() {
        MigratingGroup.inEach(groups, MigratingGroup::close);
        offsets.close();
        writer.close();
    }
}
