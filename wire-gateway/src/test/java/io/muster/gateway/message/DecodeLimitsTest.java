package io.muster.gateway.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.limit.ClientLimit;
import io.muster.gateway.kafka.Route;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.AbstractResponse;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests at and just past the limits on what is decoded. */
class DecodeLimitsTest {
    private static final LargeMessages MESSAGES = new LargeMessages();

    private final FuzzedGroups groups = new FuzzedGroups();
    private final FuzzedSession session = new FuzzedSession(groups);

    @Test
    void layout_agreesWithKafkasReaders_onEveryMessage() {
        RandomRequests random = new RandomRequests(new Random(1));
        for (ApiKeys api : ApiKeys.clientApis()) {
            for (short version : api.allVersions()) {
                for (ApiMessage empty : List.of(api.messageType.newRequest(), api.messageType.newResponse())) {
                    // Given
                    MessageLayout layout = MessageLayout.of(empty.getClass(), version);
                    ByteBuffer bytes = bytesOf(random.struct(layout.schema()));

                    // Then
                    assertThat(layout.measure(bytes).tooManyElements()).isEmpty();
                    if (bytes.hasRemaining()) {
                        assertThatThrownBy(() -> layout.measure(bytes.limit(bytes.limit() - 1)), "%s %d", api, version)
                                .isInstanceOf(RuntimeException.class);
                    }
                }
            }
        }
    }

    @Test
    void metadata_withOtherBrokers_keepsItsUnreadTopics() {
        for (short version : ApiKeys.METADATA.allVersions()) {
            // Given
            MetadataResponseData whole = new MetadataResponseData().setErrorCode((short) (version < 13 ? 0 : 7));
            whole.brokers().add(new MetadataResponseData.MetadataResponseBroker().setHost("broker"));
            whole.topics().add(new MetadataResponseData.MetadataResponseTopic().setName("t"));
            ByteBuffer body = MessageUtil.toByteBufferAccessor(whole, version).buffer();

            // When
            MessageHead<MetadataResponseData> head =
                    MessageHead.read(new MetadataResponseData(), version, "topics", body);
            head.fields().brokers().forEach(broker -> broker.setHost("a longer name"));

            // Then
            whole.brokers().forEach(broker -> broker.setHost("a longer name"));
            assertThat(head.fields().topics()).isEmpty();
            assertThat(MessageUtil.toByteBufferAccessor(head.withRestOf(body), version)
                            .buffer())
                    .isEqualTo(MessageUtil.toByteBufferAccessor(whole, version).buffer());
        }
    }

    @Test
    void elements_areLimited() throws MalformedRequestException {
        // Given
        int max = ClientLimit.REQUEST_ELEMENTS.max();

        // Then
        assertThat(request(ApiKeys.DESCRIBE_GROUPS, "/groups", max)
                        .body(DescribeGroupsRequestData.class)
                        .groups())
                .hasSize(max);
        assertRefused(request(ApiKeys.DESCRIBE_GROUPS, "/groups", max + 1), "REQUEST_ELEMENTS");
    }

    @Test
    void taggedFields_ofAllElements_countTogether() throws MalformedRequestException {
        // Given
        MetadataRequestData.MetadataRequestTopic topic = new MetadataRequestData.MetadataRequestTopic();
        IntStream.range(0, 100).forEach(tag -> topic.unknownTaggedFields().add(new RawTaggedField(tag, new byte[0])));
        MetadataRequestData nested = new MetadataRequestData().setTopics(Collections.nCopies(5_000, topic));
        ByteBuffer frame = KafkaFrames.request(ApiKeys.METADATA, (short) 9, "client", 0, nested);

        // Then
        assertRefused(KafkaRequest.parse(frame.position(KafkaFrames.LENGTH_BYTES)), "REQUEST_ELEMENTS");
    }

    @Test
    void keyedLists_areLimited() throws MalformedRequestException {
        // Given
        int max = ClientLimit.KEYED_ELEMENTS.max();

        // Then
        assertThat(request(ApiKeys.OFFSET_DELETE, "/topics/partitions", max).body(ApiMessage.class))
                .isNotNull();
        assertRefused(request(ApiKeys.OFFSET_DELETE, "/topics/partitions", max + 1), "KEYED_ELEMENTS");
    }

    @ParameterizedTest
    @CsvSource({
        "JOIN_GROUP, /protocols, malformed",
        "OFFSET_DELETE, /topics, malformed",
        "ALTER_CONFIGS, /resources, malformed",
        "INCREMENTAL_ALTER_CONFIGS, /resources/configs, malformed",
        "OFFSET_FOR_LEADER_EPOCH, /topics, passed"
    })
    void names_thatCollide_areNotDecoded(ApiKeys api, String list, String outcome) {
        // Given
        LargeMessages.Shape shape = new LargeMessages.Shape(list, 700, LargeMessages.Names.COLLIDING, 0);

        // Then
        assertThat(session.outcomeOf(MESSAGES.request(api, api.latestVersion(), shape)))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @ValueSource(strings = {"t%d", "topic-%d", "orders.%05d", "tenant-%d-events"})
    void names_thatAreNumbered_doNotCountAsColliding(String format) {
        // Given
        int[] hashes = IntStream.range(0, 2_000)
                .map(i -> String.format(format, i).hashCode())
                .toArray();

        // Then
        for (int count = 1; count <= hashes.length; count += 37) {
            assertThat(HashCollisions.refusal(HashCollisions.steps(Arrays.copyOf(hashes, count))))
                    .as("%d names", count)
                    .isEmpty();
        }
    }

    @Test
    void configs_ofTopicsWhoseNamesCollide_passUnread() {
        // Given
        byte[] frame = MESSAGES.request(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                (short) 1,
                new LargeMessages.Shape("/resources", 700, LargeMessages.Names.COLLIDING, 0));
        assertThat(session.outcomeOf(frame)).isEqualTo("malformed");

        // When
        byte[] ofTopics = new String(frame, StandardCharsets.ISO_8859_1)
                .replace((char) ConfigResource.Type.GROUP.id(), (char) ConfigResource.Type.TOPIC.id())
                .getBytes(StandardCharsets.ISO_8859_1);

        // Then
        assertThat(session.outcomeOf(ofTopics)).isEqualTo("passed");
    }

    @Test
    void size_isLimited() throws MalformedRequestException {
        // Given
        int max = ClientLimit.DECODED_REQUEST_BYTES.max();
        byte[] padded = Arrays.copyOf(frame(ApiKeys.DESCRIBE_CONFIGS, "/resources", 1), max + 1);

        // Then
        assertThat(KafkaRequest.parse(ByteBuffer.wrap(padded, 0, max))
                        .body(DescribeConfigsRequestData.class)
                        .resources())
                .hasSize(1);
        assertRefused(KafkaRequest.parse(ByteBuffer.wrap(padded)), "DECODED_REQUEST_BYTES");
    }

    @Test
    void request_withoutMemory_isRefusedOrStaysUnread() throws MalformedRequestException {
        // Given
        RequestBytes bytes = RequestBytes.of(ByteBuffer.wrap(frame(ApiKeys.METADATA, "/topics", 1)));
        KafkaRequest request = KafkaRequest.parse(bytes, 0, (heapBytes, need) -> false);

        // Then
        assertThat(request.bodyIfAffordable(ApiMessage.class)).isEmpty();
        assertRefused(request, "no memory");
        assertThat(request.decodedBytes()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"OFFSET_FETCH", "DESCRIBE_CONFIGS"})
    void groups_thatAreRepeatedTooOften_areInvalid(ApiKeys api) throws MalformedRequestException {
        // Given
        String list = LargeMessages.paths(api.messageType.requestSchemas()[api.latestVersion()], "")
                .get(0);
        int repeated = 1 + ClientLimit.REPEATED_GROUPS.max();

        // Then
        assertThat(isInvalid(api, new LargeMessages.Shape(list, repeated + 1, LargeMessages.Names.SAME, 0)))
                .isTrue();
        assertThat(groups.commands).isZero();
        assertThat(isInvalid(api, new LargeMessages.Shape(list, repeated, LargeMessages.Names.SAME, 0)))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"CONSUMER_GROUP_DESCRIBE", "STREAMS_GROUP_DESCRIBE"})
    void groups_thatAreRepeatedTooOften_areDescribedOnce(ApiKeys api) throws MalformedRequestException {
        // Given
        int repeated = 1 + ClientLimit.REPEATED_GROUPS.max();

        // Then
        assertThat(describedOf(api, repeated)).isEqualTo(repeated);
        assertThat(describedOf(api, repeated + 1)).isOne();
    }

    @Test
    void deletion_ofGroups_isRefusedOnlyIfTheirNamesAllCollide() {
        // Given
        LargeMessages.Shape colliding =
                new LargeMessages.Shape("/groups_names", 15_000, LargeMessages.Names.COLLIDING, 0);

        // Then
        assertThat(session.outcomeOf(frame(ApiKeys.DELETE_GROUPS, "/groups_names", 20_000)))
                .isEqualTo("answered");
        assertThat(session.outcomeOf(MESSAGES.request(ApiKeys.DELETE_GROUPS, (short) 2, colliding)))
                .isEqualTo("malformed");
    }

    @Test
    void errorResponse_forRepeatedGroups_isNotBuilt() throws MalformedRequestException {
        // Given
        LargeMessages.Shape same = new LargeMessages.Shape("/groups_names", 1_500, LargeMessages.Names.SAME, 0);
        KafkaRequest many =
                KafkaRequest.parse(ByteBuffer.wrap(MESSAGES.request(ApiKeys.DELETE_GROUPS, (short) 2, same)));
        KafkaRequest few = request(ApiKeys.DELETE_GROUPS, "/groups_names", 100);

        // Then
        assertThat(ErrorResponses.ifAffordable(many, many.body(ApiMessage.class), Errors.NOT_COORDINATOR))
                .isEmpty();
        assertThat(ErrorResponses.ifAffordable(few, few.body(ApiMessage.class), Errors.NOT_COORDINATOR))
                .isPresent();
    }

    @Test
    void offsetDelete_ofAGroupOfTheBrokers_passesWhateverItsTopics() {
        // Given
        LargeMessages.Shape shape = new LargeMessages.Shape("/topics", 700, LargeMessages.Names.COLLIDING, 0);
        byte[] frame = new String(
                        MESSAGES.request(ApiKeys.OFFSET_DELETE, (short) 0, shape), StandardCharsets.ISO_8859_1)
                .replace(FuzzedGroups.OWNED, "other")
                .getBytes(StandardCharsets.ISO_8859_1);

        // Then
        assertThat(session.outcomeOf(frame)).isEqualTo("passed");
    }

    @Test
    void describeConfigs_ofTopics_passesWithoutMemory() throws MalformedRequestException {
        // Given
        DescribeConfigsRequestData asked = new DescribeConfigsRequestData();
        asked.resources()
                .add(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id()));
        ByteBuffer frame = KafkaFrames.request(ApiKeys.DESCRIBE_CONFIGS, (short) 4, "client", 0, asked);
        RequestBytes bytes = RequestBytes.of(frame.position(KafkaFrames.LENGTH_BYTES));
        KafkaRequest request = KafkaRequest.parse(bytes, 0, (heapBytes, need) -> false);

        // Then
        assertThat(session.dispatcher().apiOf(request).route(request, session)).isInstanceOf(Route.Forward.class);
    }

    @Test
    void metadata_inASizedTable_equalsWhatWasWritten() {
        for (short version : ApiKeys.METADATA.allVersions()) {
            // Given
            MetadataResponseData written = new MetadataResponseData()
                    .setErrorCode((short) (version < 13 ? 0 : 7))
                    .setClusterAuthorizedOperations(version >= 8 && version <= 10 ? 5 : Integer.MIN_VALUE);
            written.brokers().add(new MetadataResponseData.MetadataResponseBroker().setHost("broker"));
            written.topics().add(new MetadataResponseData.MetadataResponseTopic().setName("t"));
            written.topics().add(new MetadataResponseData.MetadataResponseTopic().setName("u"));

            // Then
            assertThat(writtenAndRead(ApiKeys.METADATA, version, written)).isEqualTo(written);
        }
    }

    /** Kafka's reader lets a list's hash table grow, which takes billions of steps for these names. */
    @Test
    void responses_whoseNamesCollide_areReadIntoTablesThatNeverGrow() {
        // Given
        int count = 5_000;
        MetadataResponseData metadata = new MetadataResponseData()
                .setTopics(new MetadataResponseData.MetadataResponseTopicCollection(HashCollisions.roomFor(count)));
        DeleteGroupsResponseData deletion = new DeleteGroupsResponseData()
                .setResults(new DeleteGroupsResponseData.DeletableGroupResultCollection(HashCollisions.roomFor(count)));
        IntStream.range(0, count).mapToObj(LargeMessages.Names.COLLIDING::of).forEach(name -> {
            metadata.topics().add(new MetadataResponseData.MetadataResponseTopic().setName(name));
            deletion.results().add(new DeleteGroupsResponseData.DeletableGroupResult().setGroupId(name));
        });

        // When
        var readMetadata = (MetadataResponseData) writtenAndRead(ApiKeys.METADATA, (short) 12, metadata);
        var readDeletion = (DeleteGroupsResponseData) writtenAndRead(ApiKeys.DELETE_GROUPS, (short) 1, deletion);

        // Then
        assertThat(readMetadata).isEqualTo(metadata);
        assertThat(readDeletion).isEqualTo(deletion);
        int slots = 2 * HashCollisions.roomFor(count) + 1;
        assertThat(slotsOf(readMetadata.topics())).isEqualTo(slots);
        assertThat(slotsOf(readDeletion.results())).isEqualTo(slots);
    }

    @Test
    void groups_ofOneRequest_areLimited() {
        // Given
        int count = ClientLimit.GROUPS_IN_REQUEST.max() + 1;

        // Then
        assertThat(session.outcomeOf(frame(ApiKeys.CONSUMER_GROUP_DESCRIBE, "/group_ids", count)))
                .isEqualTo("malformed");
    }

    /** The size of the hash table behind one of Kafka's keyed lists. */
    private static int slotsOf(Object list) {
        return FieldSupport.extraction().fieldValue("elements", Object[].class, list).length;
    }

    private static ApiMessage writtenAndRead(ApiKeys api, short version, ApiMessage response) {
        return KafkaFrames.readResponse(
                MessageUtil.toByteBufferAccessor(response, version).buffer(), api, version);
    }

    private int describedOf(ApiKeys api, int count) throws MalformedRequestException {
        short version = api.latestVersion();
        LargeMessages.Shape shape = new LargeMessages.Shape("/group_ids", count, LargeMessages.Names.SAME, 0);
        KafkaRequest request = KafkaRequest.parse(ByteBuffer.wrap(MESSAGES.request(api, version, shape)));
        ApiMessage answer = ((Route.Answer) session.dispatcher().apiOf(request).route(request, session))
                .message()
                .getNow(null);
        Struct fields = api.messageType.responseSchemas()[version].read(
                MessageUtil.toByteBufferAccessor(answer, version).buffer());
        return ((Object[]) fields.get("groups")).length;
    }

    private boolean isInvalid(ApiKeys api, LargeMessages.Shape shape) throws MalformedRequestException {
        short version = api.latestVersion();
        KafkaRequest request = KafkaRequest.parse(ByteBuffer.wrap(MESSAGES.request(api, version, shape)));
        ApiMessage answer = ((Route.Answer) session.dispatcher().apiOf(request).route(request, session))
                .message()
                .getNow(null);
        return answer != null
                && AbstractResponse.parseResponse(api, MessageUtil.toByteBufferAccessor(answer, version), version)
                        .errorCounts()
                        .containsKey(Errors.INVALID_REQUEST);
    }

    private static void assertRefused(KafkaRequest request, String why) {
        assertThatThrownBy(() -> request.body(ApiMessage.class))
                .isInstanceOf(MalformedRequestException.class)
                .hasMessageContaining(why);
    }

    private static KafkaRequest request(ApiKeys api, String list, int count) throws MalformedRequestException {
        return KafkaRequest.parse(ByteBuffer.wrap(frame(api, list, count)));
    }

    private static byte[] frame(ApiKeys api, String list, int count) {
        return MESSAGES.request(
                api, api.latestVersion(), new LargeMessages.Shape(list, count, LargeMessages.Names.NUMBERED, 0));
    }

    private static ByteBuffer bytesOf(Struct struct) {
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        return bytes.flip();
    }
}
