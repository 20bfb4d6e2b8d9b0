package io.muster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.InternalTopicsReported;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.ClientInfo;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.Wire;
import io.muster.session.GatewayWarning;
import io.muster.session.GatewayWarning.Kind;
import io.muster.session.GatewayWarning.LeaderlessOffsets;
import io.muster.session.GatewayWarning.Reported;
import io.muster.session.RefusalTally;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Kinds and causes travel in fields of their own, so that no peer has to read a sentence. */
class TypedFieldsTest {
    @Test
    void leaderlessOffsets_keepTheirPartitions() {
        List<GatewayWarning> sent =
                List.of(new GatewayWarning(new LeaderlessOffsets(List.of(31, 47), 50), "any words"));

        assertThat(WarningCodec.decode(WarningCodec.encode(sent))).isEqualTo(sent);
    }

    /** The doctor of 0.7.0 would warn, and so hold up a rolling upgrade. */
    @Test
    void listOfHostAcls_isInNoFieldThat070Reads() {
        GatewayWarning note = new GatewayWarning(Kind.HOST_ACLS, "1 ACL");

        assertThat(WarningCodec.encode(List.of(note)).toBuilder().clearNotes().build())
                .isEqualTo(Wire.Troubles.getDefaultInstance());
        assertThat(status(note).toBuilder().clearGatewayNotes().build()).isEqualTo(NodeState.getDefaultInstance());
    }

    @ParameterizedTest
    @EnumSource
    void warning_keepsItsKindWhateverItsWords(Kind kind) {
        GatewayWarning warning = new GatewayWarning(kind, "upstream cannot be reached");

        assertThat(WarningCodec.decode(WarningCodec.encode(List.of(warning)))).containsExactly(warning);
        assertThat(WarningCodec.in(List.of(status(warning)))).containsExactly(new Reported("a-1", warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            NO_SUCH_GROUP        | GROUP_ID_NOT_FOUND           | Consumer group g not found.
            NO_SUCH_GROUP        | GROUP_ID_NOT_FOUND           | Group g not found.
            NONE                 | GROUP_ID_NOT_FOUND           | Group g is not a consumer group.
            FOREIGN_CLAIM        | COORDINATOR_LOAD_IN_PROGRESS | The group waits for the end of another cluster's claim: why
            GROUP_MAX_SIZE       | GROUP_MAX_SIZE_REACHED       | The consumer group has reached its maximum capacity of 2 members.
            NONE                 | GROUP_MAX_SIZE_REACHED       | ""
            TENANT_LIMIT         | GROUP_MAX_SIZE_REACHED       | An operator has set a limit (TENANT_LIMIT): tenant t may have 1 group in shard 0.
            OVERLOAD             | COORDINATOR_NOT_AVAILABLE    | The coordinator is overloaded, and did not get to the request in time (OVERLOAD).
            CLIENT_TAGS          | INVALID_REQUEST              | There are 101 client tags of a member, and the limit is 100 (CLIENT_TAGS).
            WATCHED_TOPICS       | COORDINATOR_NOT_AVAILABLE    | There are 101 new topics in a request to a shard that is past WATCHED_TOPICS, and the limit is 100 (TOPICS_ADDED_TO_FULL_WATCH).
            NONE                 | NOT_COORDINATOR              | There is no leader (MADE_UP).
            NONE                 | UNSUPPORTED_ASSIGNOR         | ServerAssignor (OPEN_FILES) is not supported.
            """)
    void refusal_inAFileOf050_hasTheCauseThatItsMessageNames(String cause, String error, String message) {
        Wire.RefusalTally.Builder tally = Wire.RefusalTally.newBuilder().setError(error);
        tally.addClientsBuilder().setMessage(message);

        assertThat(RefusalCodec.decode(tally.build()).clients().get(0).cause().name())
                .isEqualTo(cause);
    }

    @ParameterizedTest
    @MethodSource("causes")
    void refusal_keepsItsCauseWhateverItsWords(RefusalCause cause) {
        String misleading = "Group (OVERLOAD) not found.";
        Response refused = new Response.Refused(GroupError.GROUP_ID_NOT_FOUND, cause.withMessage(misleading));
        RefusalTally tally = RefusalTally.of(
                new RefusalTally.Key("g", "Heartbeat", "GROUP_ID_NOT_FOUND", "a-1"),
                RefusalTally.Pool.OWNED,
                new RefusalTally.RefusedClient(new ClientInfo("c", "/h"), "m", cause, misleading, 1));

        assertThat(ResponseCodec.decode(ResponseCodec.encode(refused))).isEqualTo(refused);
        assertThat(RefusalCodec.decode(RefusalCodec.encode(tally))).isEqualTo(tally);
        assertThat(RefusalCodec.describe(tally).getClients(0).getCause()).isEqualTo(cause.name());
    }

    /** The service's limit of that name stands for both. */
    static Stream<RefusalCause> causes() {
        return Stream.<RefusalCause[]>of(RefusalCause.Other.values(), ServiceLimit.values(), ClientLimit.values())
                .flatMap(Stream::of)
                .filter(cause -> cause != ClientLimit.WATCHED_TOPICS);
    }

    @Test
    void refusalAtALimit_namesItForPeopleToo() {
        assertThat(ClientLimit.values())
                .allSatisfy(limit -> assertThat(
                                limit.check(Long.MAX_VALUE).orElseThrow().message())
                        .contains("(" + limit.name() + ")"));
        assertThat(ServiceLimit.OVERLOAD.refusal("Too much").message()).contains("(OVERLOAD)");
    }

    @Test
    void limitOfAClassicGroup_keepsItsCause() {
        var occupants = BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS;
        var reworded = new BrokerOutcome.OwnedElsewhere(occupants, "reworded", ClientLimit.GROUP_TOPICS);

        assertThat(OperationCodec.decode(OperationCodec.encode(reworded))).isEqualTo(reworded);
    }

    @Test
    void deniedTopic_isNoFailure_alsoFromAGatewayOf070() {
        var report = new InternalTopicsReported("g", new TreeMap<>(Map.of("a", "lost")), new TreeSet<>(List.of("b")));
        Wire.Command sent = CommandCodec.encode(report);
        Wire.Command.Builder of070 = sent.toBuilder();
        of070.getInternalTopicsReportedBuilder()
                .addFailuresBuilder()
                .setKey("b")
                .setValue("Unauthorized to CREATE");

        assertThat(CommandCodec.decode(of070.build())).isEqualTo(report);
        assertThat(CommandCodec.decode(sent)).isEqualTo(report);
    }

    private static NodeState status(GatewayWarning warning) {
        NodeState.Builder node = NodeState.newBuilder();
        WarningCodec.describe(new Reported("a-1", warning), node);
        return node.build();
    }
}
