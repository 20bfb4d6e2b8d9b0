package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.management.ThreadMXBean;
import io.muster.core.limit.ClientLimit;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.testing.SideBySide;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes each list of each request that the gateway decodes long, and bounds what handling it allocates per byte. Versions, names and
 * values follow {@code -Drandom.seed=N}; {@code -Dfuzz.rounds=N} runs longer.
 */
class LargeRequestFuzzTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 1);

    /** Quadratic copying of this many elements allocates gigabytes. */
    private static final int MANY = 40_000;

    /** Comparing each of this many elements with every other takes several minutes. */
    private static final int VERY_MANY = 300_000;

    // The bounds include the stand-in coordinator, which encodes and decodes each command, and code that is not
    // compiled yet.
    private static final long FIXED_BYTES = 8 << 20;
    private static final long BYTES_PER_BYTE = 1_000;

    /** These pass with no more than their first fields read. */
    private static final List<ApiKeys> NEVER_DECODED = List.of(
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DESCRIBE_CLUSTER,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.END_TXN,
            ApiKeys.INIT_PRODUCER_ID);

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final LargeMessages MESSAGES = new LargeMessages();

    private record Cost(long bytes) {
        static Cost of(Runnable work) {
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            work.run();
            return new Cost(THREADS.getCurrentThreadAllocatedBytes() - bytes);
        }

        void assertInProportionTo(int size, String input) {
            assertThat(bytes).as("bytes for %s, seed %d", input, SEED).isLessThan(FIXED_BYTES + BYTES_PER_BYTE * size);
        }
    }

    static Stream<ApiKeys> decodedApis() {
        return new FuzzedSession(new FuzzedGroups()).apis().stream().filter(api -> !NEVER_DECODED.contains(api));
    }

    @ParameterizedTest
    @MethodSource("decodedApis")
    void request_withALongList_costsInProportionToItsSize(ApiKeys api) {
        Random random = new Random(SEED + api.id);
        for (int round = 0; round < ROUNDS; round++) {
            int versions = api.latestVersion() - api.oldestVersion() + 1;
            short version = (short) (api.latestVersion() - (round == 0 ? 0 : random.nextInt(versions)));
            for (String path : LargeMessages.paths(api.messageType.requestSchemas()[version], "")) {
                LargeMessages.Shape shape = anyShape(path, random);
                byte[] frame = MESSAGES.request(api, version, shape);
                FuzzedSession session = new FuzzedSession(new FuzzedGroups());
                Cost.of(() -> session.outcomeOf(frame))
                        .assertInProportionTo(frame.length, api + " " + version + " " + shape);
            }
        }
    }

    private record RequestList(ApiKeys api, String path) {}

    /** Quadratic work that allocates nothing runs into the time limit. Two run at a time, because the module has nothing else to run. */
    @TestFactory
    @Tag("full")
    Stream<DynamicTest> request_withAVeryLongList_isHandled() {
        return SideBySide.tests(
                2,
                decodedApis().flatMap(LargeRequestFuzzTest::listsOf).toList(),
                RequestList::toString,
                list -> assertTimeoutPreemptively(
                        Duration.ofMinutes(2), () -> handleVeryLong(list.api(), list.path())));
    }

    private static void handleVeryLong(ApiKeys api, String path) {
        LargeMessages.Shape shape = new LargeMessages.Shape(path, VERY_MANY, LargeMessages.Names.COLLIDING, 0);
        byte[] frame = MESSAGES.request(api, api.latestVersion(), shape);
        FuzzedSession session = new FuzzedSession(new FuzzedGroups());

        Cost.of(() -> session.outcomeOf(frame)).assertInProportionTo(frame.length, api + " " + shape);
    }

    @ParameterizedTest
    @MethodSource("decodedApis")
    @Tag("full")
    void request_withTooManyElements_isRefusedBeforeAnythingIsDecoded(ApiKeys api) {
        // Given
        List<String> paths = LargeMessages.paths(api.messageType.requestSchemas()[api.latestVersion()], "");
        String path = paths.get(new Random(SEED + api.id).nextInt(paths.size()));
        int count = ClientLimit.REQUEST_ELEMENTS.max() + 1;
        byte[] frame = MESSAGES.request(
                api, api.latestVersion(), new LargeMessages.Shape(path, count, LargeMessages.Names.EMPTY, 0));
        FuzzedSession session = new FuzzedSession(new FuzzedGroups());

        // When
        Cost cost = Cost.of(() -> assertThat(session.outcomeOf(frame)).as(path).isEqualTo("malformed"));

        // Then
        assertThat(cost.bytes()).as(path).isLessThan(FIXED_BYTES);
    }

    @ParameterizedTest
    @EnumSource(LargeMessages.Names.class)
    void embeddedBytes_withALongList_costInProportionToTheirSize(LargeMessages.Names names) {
        for (String path : LargeMessages.paths(ConsumerProtocolSubscription.SCHEMA_3, "")) {
            LargeMessages.Shape shape = new LargeMessages.Shape(path, MANY, names, 0);
            byte[] bytes = MESSAGES.embedded(ConsumerProtocolSubscription.SCHEMAS, shape);
            Cost.of(() -> assertThat(versionOf(bytes)).isEqualTo(3))
                    .assertInProportionTo(bytes.length, shape.toString());
        }
        LargeMessages.Shape shape = new LargeMessages.Shape("/assigned_partitions", MANY, names, 0);
        byte[] bytes = MESSAGES.embedded(ConsumerProtocolAssignment.SCHEMAS, shape);
        Cost.of(() -> assertThat(EmbeddedProtocol.assignment(bytes)).isPresent())
                .assertInProportionTo(bytes.length, shape.toString());
    }

    @Test
    void embeddedBytes_withTooManyElements_areNotRead() {
        // Given
        int count = ClientLimit.REQUEST_ELEMENTS.max() + 1;
        byte[] bytes = MESSAGES.embedded(
                ConsumerProtocolSubscription.SCHEMAS,
                new LargeMessages.Shape("/topics", count, LargeMessages.Names.EMPTY, 0));

        // Then
        assertThat(Cost.of(() -> assertThat(versionOf(bytes)).isNegative()).bytes())
                .isLessThan(FIXED_BYTES);
    }

    private static Stream<RequestList> listsOf(ApiKeys api) {
        return LargeMessages.paths(api.messageType.requestSchemas()[api.latestVersion()], "").stream()
                .filter(path -> !path.endsWith("_tagged_fields"))
                .map(path -> new RequestList(api, path));
    }

    private static int versionOf(byte[] subscription) {
        return EmbeddedProtocol.subscription(subscription, new ClassicProfile(0, List.of("range"), -1), 0)
                .profile()
                .version();
    }

    /** Kafka reads at most 10,000 tagged fields, and a list that is too long for one limit may be within another. */
    private static LargeMessages.Shape anyShape(String path, Random random) {
        LargeMessages.Names[] names = LargeMessages.Names.values();
        int[] counts = {500, ClientLimit.KEYED_ELEMENTS.max() - 10, MANY};
        int count = counts[random.nextInt(path.endsWith("_tagged_fields") ? 2 : 3)];
        return new LargeMessages.Shape(path, count, names[random.nextInt(names.length)], random.nextInt(2));
    }
}
