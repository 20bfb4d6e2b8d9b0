package io.muster.gateway.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.kafka.FrameCursor;
import io.muster.gateway.kafka.KafkaFrames;
import io.muster.gateway.kafka.RandomRequests;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointWalkTest {
    private static final int SEEDS = 200;

    @ParameterizedTest
    @CsvSource({"PRODUCE, 10", "FETCH, 16", "SHARE_FETCH, 1"})
    void walk_agreesWithKafkasDecoder(ApiKeys api, short firstVersion) {
        Set<Boolean> verdicts = new HashSet<>();
        for (short version = firstVersion; version <= api.latestVersion(); version++) {
            Schema schema = api.messageType.responseSchemas()[version];
            EndpointWalk walk = new EndpointWalk(schema);
            for (int seed = 0; seed < SEEDS; seed++) {
                ApiMessage response = randomResponse(api, version, seed);
                ByteBuffer body =
                        MessageUtil.toByteBufferAccessor(response, version).buffer();
                ByteBuffer frame =
                        ByteBuffer.allocate(1 + body.remaining()).put((byte) 0).put(body);

                boolean found = walk.mayNameEndpoints(new FrameCursor(frame::get, 0));

                assertThat(found)
                        .as("version %s, seed %s", version, seed)
                        .isEqualTo(!response.toString().contains("nodeEndpoints=[]"));
                verdicts.add(found);
            }
        }
        assertThat(verdicts).containsOnly(true, false);
    }

    private static ApiMessage randomResponse(ApiKeys api, short version, int seed) {
        Struct struct =
                new RandomRequests(new Random(seed)).struct(api.messageType.responseSchemas()[version]);
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        ApiMessage response = KafkaFrames.readResponse(bytes.flip(), api, version);
        response.unknownTaggedFields().clear();
        return response;
    }
}
