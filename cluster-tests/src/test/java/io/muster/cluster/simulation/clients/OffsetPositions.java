package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.cluster.simulation.checks.OffsetChecks;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.CommitCommand.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;

/** What a client reads: it fetches the committed offset of each partition that it gets, goes on from there, and commits. */
final class OffsetPositions {
    private static final int RETRY_MILLIS = 300;

    /**
     * Where the client reads.
     *
     * @param read the order of the committed offset that it began with
     * @param readAtMillis when it got that
     */
    private record Position(long offset, int read, long readAtMillis) {
        Position plus(int records) {
            return new Position(offset + records, read, readAtMillis);
        }
    }

    private final String groupId;
    private final String writer;
    private final VirtualTime time;
    private final OffsetChecks checks;
    private final ClientChannel channel;
    private final Optional<TransactionalProducer> producer;
    private final Map<TopicPartition, Position> positions = new TreeMap<>();

    /** By partition: which fetch its position waits for. */
    private final Map<TopicPartition, Integer> awaited = new TreeMap<>();

    private int lastFetch;

    /** @param channel carries the member's heartbeats too */
    OffsetPositions(
            String groupId, String writer, boolean transactional, ClientChannel channel, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.writer = writer;
        this.time = cluster.time();
        this.checks = cluster.checks().offsets();
        this.channel = channel;
        this.producer = transactional
                ? Optional.of(new TransactionalProducer(groupId, groupId + "/" + writer, cluster, this::rewind))
                : Optional.empty();
    }

    /** The client has these partitions now: what is gone is forgotten, what is new is fetched. */
    void hold(Set<TopicPartition> next) {
        positions.keySet().retainAll(next);
        awaited.keySet().retainAll(next);
        int number = ++lastFetch;
        next.stream()
                .filter(partition ->
                        !partition.topic().startsWith(SimulatedTopics.PASSING) && !positions.containsKey(partition))
                .forEach(partition -> awaited.putIfAbsent(partition, number));
        fetch(number);
    }

    /** Whoever aborts begins again from what is committed. */
    private void rewind() {
        Set<TopicPartition> held = new TreeSet<>(positions.keySet());
        held.addAll(awaited.keySet());
        hold(Set.of());
        hold(held);
    }

    private void fetch(int number) {
        Map<String, OffsetFetchRequestTopics> topics = new TreeMap<>();
        awaited.forEach((partition, fetch) -> {
            if (fetch == number) {
                topics.computeIfAbsent(partition.topic(), name -> new OffsetFetchRequestTopics().setName(name))
                        .partitionIndexes()
                        .add(partition.partition());
            }
        });
        if (topics.isEmpty()) {
            return;
        }
        OffsetFetchRequestGroup group =
                new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(new ArrayList<>(topics.values()));
        channel.send(
                new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(group)),
                OffsetFetchResponseData.class,
                response -> {
                    response.map(found -> found.groups().get(0))
                            .filter(found -> found.errorCode() == Errors.NONE.code())
                            .ifPresent(found -> found.topics().forEach(topic -> onFetched(number, topic)));
                    time.after(RETRY_MILLIS, () -> fetch(number));
                });
    }

    private void onFetched(int number, OffsetFetchResponseTopics topic) {
        for (OffsetFetchResponsePartitions found : topic.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), found.partitionIndex());
            if (found.errorCode() == Errors.NONE.code() && awaited.remove(partition, number)) {
                positions.put(
                        partition,
                        new Position(
                                Math.max(0, found.committedOffset()),
                                OffsetChecks.orderOf(found.metadata()),
                                time.now()));
            }
        }
    }

    /** Processes a while, then commits what is processed. */
    void commit(String memberId, int epoch) {
        commit(memberId, epoch, stored -> {});
    }

    /** @param onEnd learns whether the offsets were stored; it is not called for a transaction that begins */
    void commit(String memberId, int epoch, Consumer<Boolean> onEnd) {
        if (positions.isEmpty()
                || producer.filter(TransactionalProducer::isBusy).isPresent()) {
            onEnd.accept(false);
            return;
        }
        positions.replaceAll((partition, position) -> position.plus(1 + time.pick(10)));
        time.trace("%s of %s commits %s at epoch %d", writer, groupId, positions, epoch);
        Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
        positions.forEach((partition, position) -> topics.computeIfAbsent(
                        partition.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                .partitions()
                .add(new OffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition())
                        .setCommittedOffset(position.offset())
                        .setCommittedMetadata(checks.label(writer, position.read(), position.readAtMillis()))));
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(new ArrayList<>(topics.values()));
        producer.ifPresentOrElse(
                found -> found.commit(inTransaction(commit)),
                () -> channel.send(
                        commit,
                        OffsetCommitResponseData.class,
                        response -> onEnd.accept(
                                response.filter(OffsetPositions::isStored).isPresent())));
    }

    private static boolean isStored(OffsetCommitResponseData response) {
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.errorCode() == Errors.NONE.code());
    }

    private static TxnOffsetCommitRequestData inTransaction(OffsetCommitRequestData commit) {
        return new TxnOffsetCommitRequestData()
                .setGroupId(commit.groupId())
                .setMemberId(commit.memberId())
                .setGenerationIdOrMemberEpoch(commit.generationIdOrMemberEpoch())
                .setTopics(commit.topics().stream()
                        .map(topic -> new TxnOffsetCommitRequestTopic()
                                .setName(topic.name())
                                .setPartitions(topic.partitions().stream()
                                        .map(each -> new TxnOffsetCommitRequestPartition()
                                                .setPartitionIndex(each.partitionIndex())
                                                .setCommittedOffset(each.committedOffset())
                                                .setCommittedMetadata(each.committedMetadata()))
                                        .toList()))
                        .toList());
    }
}
