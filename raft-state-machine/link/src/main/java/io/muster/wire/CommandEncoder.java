package io.muster.wire;

import io.muster.codec.proto.Values;
import io.muster.codec.value.SeekCodec;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.rpc.proto.Wire;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Encodes the fields of a command other than its group id. */
record CommandEncoder(Wire.Command.Builder message)
        implements Command.Handler<Wire.Command.Builder>,
                ConsumerCommand.Handler<Wire.Command.Builder>,
                StreamsCommand.Handler<Wire.Command.Builder>,
                GroupCommand.Handler<Wire.Command.Builder>,
                CommitCommand.Handler<Wire.Command.Builder> {
    private static final Wire.Nothing NOTHING = Wire.Nothing.getDefaultInstance();

    @Override
    public Wire.Command.Builder on(ConsumerCommand command) {
        return command.accept((ConsumerCommand.Handler<Wire.Command.Builder>) this);
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand command) {
        return command.accept((StreamsCommand.Handler<Wire.Command.Builder>) this);
    }

    @Override
    public Wire.Command.Builder on(GroupCommand command) {
        return command.accept((GroupCommand.Handler<Wire.Command.Builder>) this);
    }

    @Override
    public Wire.Command.Builder on(CommitCommand command) {
        return command.accept((CommitCommand.Handler<Wire.Command.Builder>) this);
    }

    @Override
    public Wire.Command.Builder on(OperatorCommand command) {
        throw new IllegalArgumentException("does not travel: " + command);
    }

    @Override
    public Wire.Command.Builder on(InternalCommand command) {
        throw new IllegalArgumentException("does not travel: " + command);
    }

    @Override
    public Wire.Command.Builder on(ConsumerHeartbeat command) {
        return message.setConsumerHeartbeat(HeartbeatCodec.encode(command));
    }

    @Override
    public Wire.Command.Builder on(ClassicCommand command) {
        return message.setClassic(ClassicCodec.encode(command));
    }

    @Override
    public Wire.Command.Builder on(ConsumerCommand.PatternsResolved command) {
        return message.setPatternsResolved(encodeMatches(command.topics()));
    }

    @Override
    public Wire.Command.Builder on(StreamsHeartbeat command) {
        return message.setStreamsHeartbeat(HeartbeatCodec.encode(command));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.AbandonedTopicsCounted command) {
        return message.setAbandonedTopicsCounted(Wire.AbandonedTopicsCounted.newBuilder()
                .addAllTopics(command.topics())
                .setRecords(command.records()));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.UnreadRecordsCounted command) {
        return message.setUnreadRecordsCounted(Wire.UnreadRecordsCounted.newBuilder()
                .setVersion(command.version())
                .setHistorySequence(command.historySequence())
                .setFacts(TopologyCodec.encodeFacts(command.facts()))
                .setRecords(command.records()));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.UpdateTopologyDescription command) {
        return message.setUpdateTopologyDescription(Wire.UpdateTopologyDescription.newBuilder()
                .setMemberId(command.memberId())
                .setTopologyEpoch(command.topologyEpoch())
                .setDescription(ValueCodec.encode(command.description())));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.InternalTopicsReported command) {
        return message.setInternalTopicsReported(Wire.InternalTopicsReported.newBuilder()
                .addAllFailures(ValueCodec.encodeEntries(command.failures()))
                .addAllDenied(command.denied()));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.SourcePatternsResolved command) {
        return message.setSourcePatternsResolved(encodeMatches(command.topics()));
    }

    @Override
    public Wire.Command.Builder on(StreamsCommand.EndOffsetsRead command) {
        return message.setEndOffsetsRead(encode(command));
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.Describe command) {
        return message.setDescribe(NameCodec.encode(command.type()));
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.Delete command) {
        return message.setDelete(NOTHING);
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.Release command) {
        return message.setRelease(NOTHING);
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.RemoveMembers command) {
        return message.setRemoveMembers(encode(command));
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.ShortenSession command) {
        return message.setShortenSession(command.memberId());
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.ConnectionClosed command) {
        return message.setConnectionClosed(command.memberId());
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.RenewSessions command) {
        return message.setRenewSessions(Wire.Nothing.getDefaultInstance());
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.OffsetsReset command) {
        return message.setOffsetsReset(Wire.OffsetsReset.newBuilder()
                .setSetBy(command.setBy())
                .addAllMoves(SeekCodec.encodeMoves(command.moves()))
                .setUnlisted(command.unlisted()));
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.AlterConfigs command) {
        return message.setAlterConfigs(encode(command));
    }

    @Override
    public Wire.Command.Builder on(GroupCommand.DescribeConfigs command) {
        return message.setDescribeConfigs(NOTHING);
    }

    @Override
    public Wire.Command.Builder on(CommitCommand.Admit command) {
        return message.setAdmitCommit(encode(command));
    }

    @Override
    public Wire.Command.Builder on(CommitCommand.Settled command) {
        Wire.CommitSettled.Builder settled = Wire.CommitSettled.newBuilder()
                .setAdmissionId(command.admissionId())
                .setClaimRefused(command.claimRefused());
        command.producer().map(OperationCodec::encode).ifPresent(settled::setProducer);
        return message.setCommitSettled(settled);
    }

    @Override
    public Wire.Command.Builder on(CommitCommand.AdmitFetch command) {
        return message.setAdmitFetch(
                Wire.AdmitFetch.newBuilder().setMemberId(command.memberId()).setMemberEpoch(command.memberEpoch()));
    }

    @Override
    public Wire.Command.Builder on(CommitCommand.AdmitDelete command) {
        return message.setAdmitDelete(Wire.AdmitDelete.newBuilder()
                .setAdmissionId(command.admissionId())
                .addAllTopics(new TreeSet<>(command.topics())));
    }

    private static Wire.RemoveMembers encode(GroupCommand.RemoveMembers remove) {
        return Wire.RemoveMembers.newBuilder()
                .addAllMembers(
                        remove.members().stream().map(ResponseCodec::encode).toList())
                .setByOperator(remove.byOperator())
                .setPollTimedOut(remove.pollTimedOut())
                .build();
    }

    private static Wire.AlterConfigs encode(GroupCommand.AlterConfigs alter) {
        Wire.AlterConfigs.Builder message = Wire.AlterConfigs.newBuilder().setValidateOnly(alter.validateOnly());
        alter.changes().forEach((name, value) -> {
            Wire.AlterConfigs.Change.Builder change =
                    message.addChangesBuilder().setName(name);
            value.ifPresent(change::setValue);
        });
        return message.build();
    }

    static Values.NamePartitions encode(Set<CommitCommand.TopicPartition> committed) {
        SortedMap<String, Values.NamePartitions.Entry.Builder> byTopic = new TreeMap<>();
        new TreeSet<>(committed)
                .forEach(each -> byTopic.computeIfAbsent(
                                each.topic(),
                                topic ->
                                        Values.NamePartitions.Entry.newBuilder().setKey(topic))
                        .addNumbers(each.partition()));
        Values.NamePartitions.Builder partitions = Values.NamePartitions.newBuilder();
        byTopic.values().forEach(partitions::addEntries);
        return partitions.build();
    }

    private static Wire.AdmitCommit encode(CommitCommand.Admit admit) {
        return Wire.AdmitCommit.newBuilder()
                .setAdmissionId(admit.admissionId())
                .setConnectionId(admit.connection().id())
                .setConnectionAgeMillis(admit.connection().ageMillis())
                .addAllHeardBefore(admit.connection().timesAtOpen().stream()
                        .map(ValueCodec::encode)
                        .toList())
                .setMemberId(admit.memberId())
                .setInstanceId(admit.committer().instanceId())
                .setMemberEpoch(admit.memberEpoch())
                .setTransactionalId(admit.committer().transactionalId())
                .setKind(
                        switch (admit.kind()) {
                            case PLAIN -> Wire.AdmitCommit.Kind.KIND_PLAIN;
                            case TRANSACTIONAL -> Wire.AdmitCommit.Kind.KIND_TRANSACTIONAL;
                        })
                .setApiVersion(admit.apiVersion())
                .setPartitions(encode(admit.partitions()))
                .setStanding(admit.standing())
                .build();
    }

    private static Wire.PatternsResolved encodeMatches(SortedMap<String, SortedSet<String>> byPattern) {
        Wire.PatternsResolved.Builder message = Wire.PatternsResolved.newBuilder();
        byPattern.forEach((pattern, topics) -> message.addPatterns(
                Wire.PatternsResolved.Pattern.newBuilder().setPattern(pattern).addAllTopics(topics)));
        return message.build();
    }

    private static Wire.EndOffsetsRead encode(StreamsCommand.EndOffsetsRead read) {
        Wire.EndOffsetsRead.Builder message = Wire.EndOffsetsRead.newBuilder();
        read.ends()
                .forEach(end -> message.addEnds(Wire.EndOffsetsRead.PartitionEnd.newBuilder()
                        .setTopic(end.topic())
                        .setPartition(end.partition())
                        .setOffset(end.offset())));
        return message.build();
    }
}
