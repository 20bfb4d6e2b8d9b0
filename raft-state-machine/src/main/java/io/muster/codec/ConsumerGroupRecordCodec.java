package io.muster.codec;

import static io.muster.codec.RecordWrites.newRecord;
import static io.muster.codec.RecordWrites.put;
import static io.muster.codec.RecordWrites.removeMember;

import io.muster.codec.proto.Records;
import io.muster.codec.value.ValueCodec;
import io.muster.core.collection.Partitions;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.MemberProfile;
import io.muster.core.value.classic.Migration;
import io.muster.core.value.steering.CountedTopics;
import io.muster.core.value.topic.TopicInfo;
import io.muster.storage.StoreBatch;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Translates the records of consumer groups. */
final class ConsumerGroupRecordCodec {

    private ConsumerGroupRecordCodec() {}

    static StoreBatch write(StoreBatch writes, ConsumerGroupRecord record) {
        return switch (record) {
            case ConsumerGroupRecord.CurrentSet set ->
                put(writes, Section.CURRENT.key(set.memberId()), newRecord().setConsumerCurrentSet(encode(set)));
            case ConsumerGroupRecord.TargetSet set -> writeTarget(writes, set);
            case ConsumerGroupRecord.GroupSet set -> writeGroup(writes, set);
            case ConsumerGroupRecord.MemberSet set ->
                put(writes, Section.MEMBER.key(set.memberId()), newRecord().setConsumerMemberSet(encode(set)));
            case ConsumerGroupRecord.MemberRemoved(var memberId) -> removeMember(writes, memberId);
            case ConsumerGroupRecord.PatternResolved resolved -> writePattern(writes, resolved);
            case ConsumerGroupRecord.PatternForgotten(var pattern) -> writes.delete(Section.PATTERN.key(pattern));
            case ConsumerGroupRecord.ReconciledSet set -> writeReconciled(writes, set);
            case ConsumerGroupRecord.MigrationSet set -> writeMigration(writes, set);
            case ConsumerGroupRecord.SubscriptionsSet set -> writeSubscriptions(writes, set);
            case ConsumerGroupRecord.PartitionCountsSet set -> writePartitionCounts(writes, set);
        };
    }

    private static StoreBatch writeGroup(StoreBatch writes, ConsumerGroupRecord.GroupSet set) {
        return put(
                writes,
                Section.GROUP.key(),
                newRecord()
                        .setConsumerGroupSet(Records.ConsumerGroupSet.newBuilder()
                                .setGroupEpoch(set.groupEpoch())
                                .setAssignmentEpoch(set.assignmentEpoch())
                                .setAssignedAtMillis(set.assignedAtMillis())));
    }

    private static StoreBatch writePattern(StoreBatch writes, ConsumerGroupRecord.PatternResolved resolved) {
        return put(
                writes,
                Section.PATTERN.key(resolved.pattern()),
                newRecord()
                        .setConsumerPatternResolved(
                                Records.ConsumerPatternResolved.newBuilder().addAllTopics(resolved.topics())));
    }

    private static StoreBatch writeTarget(StoreBatch writes, ConsumerGroupRecord.TargetSet set) {
        return put(
                writes,
                Section.TARGET.key(set.memberId()),
                newRecord()
                        .setConsumerTargetSet(Records.ConsumerTargetSet.newBuilder()
                                .setPartitions(ValueCodec.encodeIds(set.partitions()))));
    }

    /** The epochs of a current assignment, under a key that stands for all members. */
    private static StoreBatch writeReconciled(StoreBatch writes, ConsumerGroupRecord.ReconciledSet set) {
        return put(
                writes,
                Section.RECONCILED.key(),
                newRecord()
                        .setConsumerCurrentSet(Records.ConsumerCurrentSet.newBuilder()
                                .setMemberEpoch(set.epoch())
                                .setPreviousMemberEpoch(set.previousEpoch())));
    }

    private static StoreBatch writeMigration(StoreBatch writes, ConsumerGroupRecord.MigrationSet set) {
        Migration migration = set.migration();
        return put(
                writes,
                Section.MIGRATION.key(),
                newRecord()
                        .setConsumerMigrationSet(Records.ConsumerMigrationSet.newBuilder()
                                .setStage(migration.stage().name())
                                .setSinceMillis(migration.sinceMillis())
                                .setGeneration(migration.generation())
                                .addAllTopics(migration.topics())
                                .setReturning(ValueCodec.encode(migration.returning()))));
    }

    private static StoreBatch writeSubscriptions(StoreBatch writes, ConsumerGroupRecord.SubscriptionsSet set) {
        return set.isNone()
                ? writes.delete(Section.SUBSCRIPTIONS.key())
                : put(
                        writes,
                        Section.SUBSCRIPTIONS.key(),
                        newRecord()
                                .setConsumerSubscriptionsSet(Records.ConsumerSubscriptionsSet.newBuilder()
                                        .setSinceMillis(set.sinceMillis())
                                        .addAllTopics(set.topics())
                                        .addAllPatterns(set.patterns())));
    }

    private static StoreBatch writePartitionCounts(StoreBatch writes, ConsumerGroupRecord.PartitionCountsSet set) {
        return set.counts().isKept()
                ? put(
                        writes,
                        Section.PARTITION_COUNTS.key(),
                        newRecord()
                                .setConsumerPartitionCountsSet(Records.ConsumerPartitionCountsSet.newBuilder()
                                        .addAllTopics(set.counts().topics().values().stream()
                                                .map(ValueCodec::encode)
                                                .toList())))
                : writes.delete(Section.PARTITION_COUNTS.key());
    }

    static ConsumerGroupRecord decode(Records.ConsumerPartitionCountsSet message) {
        TreeMap<String, TopicInfo> topics = new TreeMap<>();
        message.getTopicsList().forEach(topic -> topics.put(topic.getName(), ValueCodec.decode(topic)));
        return new ConsumerGroupRecord.PartitionCountsSet(new CountedTopics(true, topics));
    }

    static ConsumerGroupRecord decode(Records.ConsumerSubscriptionsSet message) {
        return new ConsumerGroupRecord.SubscriptionsSet(
                message.getSinceMillis(),
                new TreeSet<>(message.getTopicsList()),
                new TreeSet<>(message.getPatternsList()));
    }

    static ConsumerGroupRecord decode(Records.ConsumerMigrationSet message) {
        return new ConsumerGroupRecord.MigrationSet(new Migration(
                Migration.Stage.valueOf(message.getStage()),
                message.getSinceMillis(),
                message.getGeneration(),
                message.getTopicsList(),
                ValueCodec.decode(message.getReturning())));
    }

    private static Records.ConsumerMemberSet encode(ConsumerGroupRecord.MemberSet set) {
        Records.ConsumerMemberSet.Builder message = Records.ConsumerMemberSet.newBuilder()
                .setClient(ValueCodec.encode(set.client()))
                .setRebalanceTimeoutMillis(set.rebalanceTimeoutMillis())
                .addAllSubscribedTopicNames(set.subscribedTopicNames())
                .setSubscribedTopicRegex(set.subscribedTopicRegex());
        if (set.instanceId() != null) {
            message.setInstanceId(set.instanceId());
        }
        if (set.rackId() != null) {
            message.setRackId(set.rackId());
        }
        if (set.classic() != null) {
            message.setClassic(ValueCodec.encode(set.classic()));
        }
        if (set.serverAssignor() != null) {
            message.setServerAssignor(set.serverAssignor());
        }
        return message.build();
    }

    private static Records.ConsumerCurrentSet encode(ConsumerGroupRecord.CurrentSet set) {
        Records.ConsumerCurrentSet.Builder message = Records.ConsumerCurrentSet.newBuilder()
                .setMemberEpoch(set.memberEpoch())
                .setPreviousMemberEpoch(set.previousMemberEpoch())
                .setAssigned(ValueCodec.encodeIds(set.assigned()))
                .setPendingRevocation(ValueCodec.encodeIds(set.pendingRevocation()));
        set.heldSince()
                .forEach((epoch, partitions) -> message.addHeldSince(Records.EpochPartitions.newBuilder()
                        .setEpoch(epoch)
                        .setPartitions(ValueCodec.encodeIds(partitions))));
        return message.build();
    }

    static ConsumerGroupRecord decode(Records.ConsumerGroupSet message) {
        return new ConsumerGroupRecord.GroupSet(
                message.getGroupEpoch(), message.getAssignmentEpoch(), message.getAssignedAtMillis());
    }

    static ConsumerGroupRecord decode(String memberId, Records.ConsumerMemberSet message) {
        return new ConsumerGroupRecord.MemberSet(
                new MemberProfile.Details(
                        memberId,
                        message.hasInstanceId() ? message.getInstanceId() : null,
                        message.hasRackId() ? message.getRackId() : null,
                        ValueCodec.decode(message.getClient()),
                        message.getRebalanceTimeoutMillis()),
                message.getSubscribedTopicNamesList(),
                message.getSubscribedTopicRegex(),
                message.hasServerAssignor() ? message.getServerAssignor() : null,
                message.hasClassic() ? ValueCodec.decode(message.getClassic()) : null);
    }

    static ConsumerGroupRecord decode(String memberId, Records.ConsumerTargetSet message) {
        return new ConsumerGroupRecord.TargetSet(memberId, ValueCodec.decodeIds(message.getPartitions()));
    }

    static ConsumerGroupRecord decode(byte[] key, Records.ConsumerCurrentSet message) {
        if (Arrays.equals(key, Section.RECONCILED.key())) {
            return new ConsumerGroupRecord.ReconciledSet(message.getMemberEpoch(), message.getPreviousMemberEpoch());
        }
        TreeMap<Integer, Partitions<UUID>> heldSince = new TreeMap<>();
        message.getHeldSinceList()
                .forEach(held -> heldSince.put(held.getEpoch(), ValueCodec.decodeIds(held.getPartitions())));
        return new ConsumerGroupRecord.CurrentSet(
                Section.textOf(key),
                message.getMemberEpoch(),
                message.getPreviousMemberEpoch(),
                ValueCodec.decodeIds(message.getAssigned()),
                ValueCodec.decodeIds(message.getPendingRevocation()),
                heldSince);
    }
}
