package io.muster.wire;

import io.muster.codec.value.SeekCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.PrecedingRecords;
import io.muster.rpc.proto.Wire;
import java.util.Optional;

/** Translates what a seek asks of the brokers. */
final class SeekWireCodec {
    private SeekWireCodec() {}

    static Wire.ReadOffsets encode(BrokerOperation.ReadOffsets read) {
        return Wire.ReadOffsets.newBuilder()
                .setSeekId(read.seekId())
                .setScope(ValueCodec.encode(read.scope()))
                .setTimestampMillis(read.timestampMillis())
                .setRequireStable(read.requireStable())
                .setSkippedOffset(read.skippedOffset())
                .setSearchMillis(read.searchMillis())
                .setBestEffort(read.bestEffort())
                .build();
    }

    static BrokerOperation decode(Wire.ReadOffsets message) {
        return new BrokerOperation.ReadOffsets(
                message.getSeekId(),
                ValueCodec.decode(message.getScope()),
                message.getTimestampMillis(),
                message.getRequireStable(),
                message.hasSkippedOffset() ? message.getSkippedOffset() : PartitionOffsets.NONE,
                message.getSearchMillis(),
                message.getBestEffort());
    }

    static Wire.SetOffsets encode(BrokerOperation.SetOffsets set) {
        return Wire.SetOffsets.newBuilder()
                .setIdentity(ValueCodec.encode(set.identity()))
                .addAllMoves(SeekCodec.encodeMoves(set.moves()))
                .setKeepsMetadata(set.keepsMetadata())
                .setTruncated(ValueCodec.encode(PartitionScope.of(set.truncated())))
                .build();
    }

    static BrokerOperation decode(Wire.SetOffsets message) {
        return new BrokerOperation.SetOffsets(
                ValueCodec.decode(message.getIdentity()),
                SeekCodec.decodeMoves(message.getMovesList()),
                message.getKeepsMetadata(),
                ValueCodec.decode(message.getTruncated()).partitions());
    }

    static Wire.OffsetsRead encode(BrokerOutcome.OffsetsRead read) {
        Wire.OffsetsRead.Builder message = Wire.OffsetsRead.newBuilder();
        read.partitions()
                .forEach(each -> message.addPartitionsBuilder()
                        .setTopic(each.topic())
                        .setPartition(each.partition())
                        .setCommitted(each.committed())
                        .setEarliest(each.earliest())
                        .setEnd(each.end())
                        .setAtTime(each.atTime())
                        .setLastStable(each.lastStable())
                        .setResumeAt(each.resumeAt()));
        read.preceding()
                .ifPresent(preceding -> message.getPrecedingBuilder()
                        .setRecords(preceding.records())
                        .setAborted(preceding.aborted())
                        .setUnchecked(preceding.unchecked())
                        .setTargetAbsent(preceding.targetAbsent())
                        .setThrottled(preceding.throttled()));
        return message.build();
    }

    static BrokerOutcome decode(Wire.OffsetsRead message) {
        return new BrokerOutcome.OffsetsRead(
                message.getPartitionsList().stream()
                        .map(each -> new PartitionOffsets(
                                each.getTopic(),
                                each.getPartition(),
                                each.getCommitted(),
                                each.getEarliest(),
                                each.getEnd(),
                                each.getAtTime(),
                                each.getLastStable(),
                                each.getResumeAt()))
                        .toList(),
                message.hasPreceding() ? Optional.of(decode(message.getPreceding())) : Optional.empty());
    }

    private static PrecedingRecords decode(Wire.OffsetsRead.Preceding message) {
        return new PrecedingRecords(
                message.getRecords(),
                message.getAborted(),
                message.getUnchecked(),
                message.getTargetAbsent(),
                message.getThrottled());
    }
}
