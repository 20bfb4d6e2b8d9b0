package io.muster.gateway.kafka.api.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.RandomRequests;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointWalkTest {
    private static final int SEEDS = 200;
    private static final int HEADER_BYTES = 9;

    @ParameterizedTest
    @CsvSource({"PRODUCE, 10", "FETCH, 16"})
    void walk_throughPiecesOfAnySize_findsAndBlanksOnlyTheEndpoints(ApiKeys api, short firstVersion) {
        Set<Boolean> verdicts = new HashSet<>();
        for (short version = firstVersion; version <= api.latestVersion(); version++) {
            for (int seed = 0; seed < SEEDS; seed++) {
                verdicts.add(check(api, version, seed));
            }
        }
        assertThat(verdicts).containsOnly(true, false);
    }

    private static boolean check(ApiKeys api, short version, int seed) {
        // Given
        List<WalkSteps.Step> steps = WalkSteps.of(api.messageType.responseSchemas()[version]);
        ApiMessage sent = randomResponse(api, version, seed);
        ByteBuffer body = MessageUtil.toByteBufferAccessor(sent, version).buffer();
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + body.remaining())
                .position(HEADER_BYTES)
                .put(body);

        // When
        boolean found = EndpointWalk.finds(steps, pieces(frame, 1 + seed).toArray(ByteBuffer[]::new));
        pieces(frame, 1 + seed % 7).forEach(EndpointWalk.blanking(steps));

        // Then
        assertThat(found)
                .as("version %s, seed %s", version, seed)
                .isEqualTo(!endpoints(sent).isEmpty());
        ApiMessage blanked = KafkaFrames.readResponse(frame.position(HEADER_BYTES), api, version);
        if (found) {
            assertThat(blanked.unknownTaggedFields().remove(0).data()).containsOnly(0);
        }
        endpoints(sent).clear();
        assertThat(blanked).as("version %s, seed %s", version, seed).isEqualTo(sent);
        return found;
    }

    private static Collection<?> endpoints(ApiMessage response) {
        return response instanceof FetchResponseData fetched
                ? fetched.nodeEndpoints()
                : ((ProduceResponseData) response).nodeEndpoints();
    }

    private static Stream<ByteBuffer> pieces(ByteBuffer frame, int bytes) {
        return Stream.iterate(0, at -> at < frame.limit(), at -> at + bytes)
                .map(at -> frame.slice(at, Math.min(bytes, frame.limit() - at)));
    }

    private static ApiMessage randomResponse(ApiKeys api, short version, int seed) {
        Struct struct =
                new RandomRequests(new Random(seed)).struct(api.messageType.responseSchemas()[version]);
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        return KafkaFrames.readResponse(bytes.flip(), api, version);
    }
}
