package io.muster.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.codec.value.ValueCodec;
import io.muster.core.message.GroupInspection;
import io.muster.core.value.history.HistoryEntry;
import io.muster.rpc.proto.Wire;
import io.muster.wire.DescriptionCodec;
import io.muster.wire.RandomValues;
import org.junit.jupiter.api.Test;

class InspectionCodecTest {
    @Test
    void inspection_hasAllOfTheGroup_butOnlyHistoryThatItsCallersKnow() {
        for (int seed = 0; seed < 200; seed++) {
            GroupInspection group = new RandomValues(seed).next(GroupInspection.class);
            Wire.InspectedGroup.Builder expected =
                    DescriptionCodec.encode(group).toBuilder().clearHistory();
            if (expected.hasConsumer()) {
                expected.getConsumerBuilder().getMembersBuilderList().forEach(member -> member.clearClassic());
            } else {
                expected.getStreamsBuilder().clearStaleSubtopologies();
            }
            group.history().stream()
                    .filter(entry -> entry.reason().compareTo(HistoryEntry.Reason.DELETED) <= 0)
                    .map(HistoryEntry::untyped)
                    .forEach(entry -> expected.addHistory(ValueCodec.encode(entry).toBuilder()
                            .clearEnding()
                            .clearEndedAtMillis()
                            .clearStart()));

            // The text has the names of the fields, so it also shows one that has got another's number.
            assertThat(InspectionCodec.encode(group))
                    .as("seed %s", seed)
                    .hasToString(expected.build().toString());
        }
    }
}
