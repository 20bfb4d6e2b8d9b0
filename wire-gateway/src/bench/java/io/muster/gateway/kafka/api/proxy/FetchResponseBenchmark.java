package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.message.KafkaFrames;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** What it costs to find out that a Fetch response names no broker: by walking it, as the gateway does, and by decoding it. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class FetchResponseBenchmark {
    private static final short VERSION = ApiKeys.FETCH.latestVersion();
    private static final int HEADER_BYTES = 9;

    @Param({"1", "100"})
    int partitions;

    private final List<WalkSteps.Step> steps = WalkSteps.of(FetchResponseData.SCHEMAS[VERSION]);
    private ByteBuffer response = ByteBuffer.allocate(0);

    /** A frame with 1 kB per partition. */
    @Setup
    public void encode() {
        PartitionData partition =
                new PartitionData().setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(1024)));
        FetchResponseData data = new FetchResponseData()
                .setResponses(List.of(
                        new FetchableTopicResponse().setPartitions(Collections.nCopies(partitions, partition))));
        ByteBuffer body = MessageUtil.toByteBufferAccessor(data, VERSION).buffer();
        response = ByteBuffer.allocateDirect(HEADER_BYTES + body.remaining())
                .position(HEADER_BYTES)
                .put(body);
    }

    @Benchmark
    public boolean walk() {
        return EndpointWalk.finds(steps, response.rewind());
    }

    @Benchmark
    public Object decode() {
        return KafkaFrames.readResponse(response.position(HEADER_BYTES), ApiKeys.FETCH, VERSION);
    }
}
