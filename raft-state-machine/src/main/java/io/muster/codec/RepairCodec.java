package io.muster.codec;

import io.muster.codec.proto.Records;
import io.muster.core.message.CommonRecord;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.steering.Repair;
import io.muster.core.value.steering.Repairs;

/** Translates the record of a group's repairs. */
final class RepairCodec {
    private RepairCodec() {}

    static Records.RepairsSet encode(Repairs repairs) {
        Records.RepairsSet.Builder message = Records.RepairsSet.newBuilder()
                .setBegun(repairs.begun())
                .setSucceeded(repairs.succeeded())
                .setFailed(repairs.failed());
        repairs.recent()
                .forEach(repair -> message.addRecentBuilder()
                        .setTopic(repair.partition().key())
                        .setPartition(repair.partition().number())
                        .setOffset(repair.offset())
                        .setStage(repair.stage().name())
                        .setMemberId(repair.memberId())
                        .setAfterMillis(repair.afterMillis())
                        .setAtMillis(repair.atMillis())
                        .setText(repair.text()));
        return message.build();
    }

    static CommonRecord decode(Records.RepairsSet message) {
        return new CommonRecord.RepairsSet(new Repairs(
                message.getRecentList().stream()
                        .map(repair -> new Repair(
                                new UnitId(repair.getTopic(), repair.getPartition()),
                                repair.getOffset(),
                                Repair.Stage.valueOf(repair.getStage()),
                                repair.getMemberId(),
                                repair.getAfterMillis(),
                                repair.getAtMillis(),
                                repair.getText()))
                        .toList(),
                message.getBegun(),
                message.getSucceeded(),
                message.getFailed()));
    }
}
