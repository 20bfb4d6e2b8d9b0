package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.broker.metadata.BacklogReader.Range;
import io.muster.session.BrokerOffsets.Position;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

class BacklogReaderTest {
    @Test
    void skipped_withInterleavedTransactions_countsMarkersAndAbortedRecordsInTheRange() {
        // Given that producer 1 aborts a transaction and commits the next, and producer 2 commits one
        ByteBuffer log = ByteBuffer.allocate(4096);
        List.of(
                        twoRecords(0, 1),
                        twoRecords(2, 2),
                        marker(4, 1, ControlRecordType.ABORT),
                        twoRecords(5, 1),
                        marker(7, 2, ControlRecordType.COMMIT),
                        marker(8, 1, ControlRecordType.COMMIT))
                .forEach(batch -> log.put(batch.buffer()));
        PartitionData fetched = new PartitionData()
                .setRecords(MemoryRecords.readableRecords(log.flip()))
                .setAbortedTransactions(
                        List.of(new AbortedTransaction().setProducerId(1).setFirstOffset(0)));

        assertThat(BacklogReader.skipped(fetched, new Range(0, 9))).isEqualTo(5);
        assertThat(BacklogReader.skipped(fetched, new Range(1, 8))).isEqualTo(3);
    }

    @Test
    void skipped_withoutPermissionToRead_isNothing() {
        PartitionData denied = FetchResponse.partitionResponse(0, Errors.TOPIC_AUTHORIZATION_FAILED);

        assertThat(BacklogReader.skipped(denied, new Range(0, 9))).isZero();
    }

    @Test
    void unread_withoutACommitInTheLog_isTheWholePartition() {
        OptionalLong end = OptionalLong.of(9);

        assertThat(Range.unread(new Position("t", 0, OptionalLong.of(4), end))).isEqualTo(new Range(4, 9));
        assertThat(Range.unread(new Position("t", 0, OptionalLong.empty(), end)))
                .isEqualTo(new Range(0, 9));
        assertThat(Range.unread(new Position("t", 0, OptionalLong.of(10), end))).isEqualTo(new Range(0, 9));
    }

    private static MemoryRecords twoRecords(long offset, long producerId) {
        SimpleRecord record = new SimpleRecord(new byte[1]);
        return MemoryRecords.withTransactionalRecords(
                offset, Compression.NONE, producerId, (short) 0, 0, 0, record, record);
    }

    private static MemoryRecords marker(long offset, long producerId, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 0, 0, producerId, (short) 0, new EndTransactionMarker(type, 0));
    }
}
