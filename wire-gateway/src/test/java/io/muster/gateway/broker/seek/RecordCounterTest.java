package io.muster.gateway.broker.seek;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.steering.PrecedingRecords;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.RecordFetcher;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.junit.jupiter.api.Test;

final class RecordCounterTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @Test
    void gapsOfCompaction_areNoRecords() {
        assertThat(count(4, 20, 3, 20, 25)).isEqualTo(new PrecedingRecords(0, 0, 0, false));
        assertThat(count(0, 25, 3, 20, 25)).isEqualTo(new PrecedingRecords(2, 0, 0, false));
        assertThat(count(4, 21, 3, 20, 25)).isEqualTo(new PrecedingRecords(1, 0, 0, true));
        assertThat(count(0, 2, 3, 20, 25)).isEqualTo(new PrecedingRecords(0, 0, 0, true));
    }

    @Test
    void offsetsBehindAnOpenTransaction_areUnchecked() {
        RecordCounter counter = new RecordCounter(PARTITION, 1, 10);

        assertThat(counter.add(batch(0, 1, 2))).isTrue();
        assertThat(counter.add(batch(4, 6))).isTrue();
        assertThat(counter.add(new FetchResponseData.PartitionData())).isFalse();

        assertThat(counter.result()).isEqualTo(new PrecedingRecords(4, 0, 3, false));
    }

    @Test
    void throttledFetch_isRepeated() throws IOException {
        assertThat(countAtABroker(fetched(0, 1), throttled(1), fetched(2, 3)))
                .isEqualTo(new PrecedingRecords(3, 0, 0, false));
    }

    @Test
    void throttleTime_pastTheDeadline_leavesTheRestUnchecked() throws IOException {
        assertThat(countAtABroker(fetched(0, 1), throttled(3_600_000)))
                .isEqualTo(new PrecedingRecords(2, 0, 1, false, true));
    }

    /** Counts from offset 0 to 3, within a minute. */
    private static PrecedingRecords countAtABroker(FetchResponseData... responses) throws IOException {
        Queue<FetchResponseData> left = new ConcurrentLinkedQueue<>(List.of(responses));
        try (StandInBroker broker = new StandInBroker();
                BrokerClient client =
                        new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()))) {
            broker.answers(ApiKeys.FETCH, request -> Optional.of(left.remove()));
            return new RecordCounter(PARTITION, 0, 3)
                    .count(
                            new RecordFetcher(client, client.brokers(), 20_000, Long.MAX_VALUE),
                            new Node(0, "127.0.0.1", broker.port()),
                            client.nanoTime() + TimeUnit.MINUTES.toNanos(1))
                    .orTimeout(20, TimeUnit.SECONDS)
                    .join();
        }
    }

    private static FetchResponseData fetched(long... offsets) {
        return new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setTopic(PARTITION.topic())
                        .setPartitions(List.of(batch(offsets)))));
    }

    private static FetchResponseData throttled(int millis) {
        return new FetchResponseData().setThrottleTimeMs(millis);
    }

    private static PrecedingRecords count(long from, long target, long... offsets) {
        RecordCounter counter = new RecordCounter(PARTITION, from, target);
        assertThat(counter.add(batch(offsets))).isFalse();
        return counter.result();
    }

    private static FetchResponseData.PartitionData batch(long... offsets) {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1024), Compression.gzip().build(), TimestampType.CREATE_TIME, offsets[0]);
        for (long offset : offsets) {
            batch.appendWithOffset(offset, 0, new byte[1], new byte[1]);
        }
        return new FetchResponseData.PartitionData().setRecords(batch.build());
    }
}
