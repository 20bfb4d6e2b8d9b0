package io.muster.gateway.kafka.api.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.KeepAlives;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a gateway adds to the leader's answers to the members of an adopted group (ADR 34). */
final class AdoptedMemberTest {

    private static final Response AWAY = new Response.Refused(GroupError.NOT_COORDINATOR, "No leader.");
    private static final Response NOTHING = new Response.ClassicSynced(Partitions.none(), 0);

    private final Leader leader = new Leader();
    private final Session session = new Session(leader);
    private final JoinGroupApi api =
            new JoinGroupApi(new ClassicTraffic(leader), new HiddenMembers("blue"), new AbandonedMembers(), false);

    @Test
    void leader_getsItselfAsTheOnlyMember_andAFollowerNone() throws MalformedRequestException {
        leader.answers = command -> new Response.ClassicJoined(3, "a", false);

        JoinGroupResponseData first = join(request("a"));
        JoinGroupResponseData second = join(request("b"));

        assertThat(first.members())
                .containsExactly(new JoinGroupResponseMember()
                        .setMemberId("a")
                        .setMetadata(request("a").protocols().find("range").metadata()));
        assertThat(second.leader()).isEqualTo("a");
        assertThat(second.members()).isEmpty();
    }

    @Test
    void leadersSyncGroup_mayBeUnanswered_ifItsConnectionClosesAtOnce() throws MalformedRequestException {
        leader.answers = command -> NOTHING;
        SyncGroupRequestData sync = new SyncGroupRequestData().setGroupId("g").setMemberId("a");
        sync.assignments().add(new SyncGroupRequestData.SyncGroupRequestAssignment().setMemberId("a"));

        new SyncGroupApi(new ClassicTraffic(leader), new HiddenMembers("blue"))
                .route(OpenSession.request(ApiKeys.SYNC_GROUP, 3, sync), session);

        assertThat(session.member().classic().unsyncedLeader(0)).contains(new GroupCommand.ConnectionClosed("g", "a"));
        assertThat(session.member().classic().unsyncedLeader(TimeUnit.SECONDS.toNanos(3)))
                .isEmpty();
    }

    @Test
    void memberId_thatHasOnlyCommittedWithoutALeader_isReportedAtTheNextNewJoin() throws MalformedRequestException {
        leader.answers = command ->
                command instanceof ClassicCommand.Join ? new Response.ClassicJoined(3, "", false) : new Response.Done();
        leader.isAway = true;
        OffsetCommitRequestData commit =
                new OffsetCommitRequestData().setGroupId("g").setMemberId("a").setGenerationIdOrMemberEpoch(2);
        OpenSession.allApis(leader, new LiveBrokers(OpenSession.brokers(1), broker -> false))
                .route(OpenSession.request(ApiKeys.OFFSET_COMMIT, 9, commit), session);

        join(request(""));

        assertThat(leader.asked)
                .filteredOn(GroupCommand.ShortenSession.class::isInstance)
                .singleElement()
                .returns("a", KeepAlives::memberOf);
    }

    @Test
    void newMembersId_beginsWithItsInstanceIdOrClientId() throws MalformedRequestException {
        leader.answers = command -> new Response.ClassicJoined(3, "", false);

        assertThat(join(request("")).memberId()).startsWith("client-");
        assertThat(join(request("").setGroupInstanceId("pod-0")).memberId()).startsWith("pod-0-");
    }

    @ParameterizedTest
    @CsvSource({"JAVA, 20, 24, 4", "JAVA, 999, 32, 3", "OTHER, 999, 24, 3"})
    void join_isHeldUntilItsPartitionsAreFree_forAboutHalfASessionAtMost(
            ClientSoftware software, int freeAfterSeconds, int heldSeconds, int generation)
            throws MalformedRequestException {
        session.software = software;
        leader.answers = command -> {
            if (command instanceof ClassicCommand.Sync) {
                session.thread.advance(Duration.ofSeconds(8));
                return NOTHING;
            }
            boolean awaits = seconds() < freeAfterSeconds;
            return new Response.ClassicJoined(awaits ? 3 : 4, "", awaits);
        };

        JoinGroupResponseData answer = join(request("").setGroupInstanceId("pod-0"));

        assertThat(answer.generationId()).isEqualTo(generation);
        assertThat(seconds()).isEqualTo(heldSeconds);
        assertThat(leader.asked)
                .filteredOn(command -> command instanceof ClassicCommand.Join join && join.isNew())
                .hasSize(1);
    }

    @Test
    void heldJoin_ofAMemberThatIsRemoved_doesNotAddItAgain() throws MalformedRequestException {
        leader.answers = command -> command instanceof ClassicCommand.Sync
                ? new Response.Refused(GroupError.UNKNOWN_MEMBER_ID, "Unknown.")
                : new Response.ClassicJoined(3, "", true);

        assertThat(join(request("a")).errorCode()).isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
        assertThat(leader.asked).hasSize(2);
    }

    @Test
    void heldJoin_thatLosesItsLeader_stillTellsTheMemberItsId() throws MalformedRequestException {
        leader.answers = command -> leader.asked.size() == 1 ? new Response.ClassicJoined(3, "", true) : AWAY;

        CompletableFuture<ApiMessage> answer = send(request(""));
        session.thread.advance(Duration.ofSeconds(10));

        assertThat((JoinGroupResponseData) answer.getNow(null)).returns(3, JoinGroupResponseData::generationId);
    }

    @ParameterizedTest
    @CsvSource({"JAVA, UNKNOWN_MEMBER_ID", "FRANZ_GO, NONE", "LIBRDKAFKA, NONE"})
    void formerMember_thatWouldKeepItsPartitions_isRefusedOnlyAtSyncGroup(ClientSoftware software, Errors error)
            throws MalformedRequestException {
        leader.answers = command -> new Response.Refused(GroupError.UNKNOWN_MEMBER_ID, "Unknown.");
        session.software = software;

        assertThat(join(request("a", new TopicPartition("t", 0))).errorCode()).isEqualTo(error.code());
        assertThat(join(request("a")).errorCode()).isEqualTo(Errors.UNKNOWN_MEMBER_ID.code());
    }

    @Test
    void memberId_thatAClientDropsWithoutALeader_isReportedOnceThereIsOne() throws MalformedRequestException {
        leader.answers = command -> command instanceof GroupCommand.ShortenSession && seconds() < 100
                ? AWAY
                : new Response.ClassicJoined(3, "", false);
        AbandonedMembers.onHeartbeat(heartbeat("a"), Errors.NOT_COORDINATOR.code(), session);

        join(request(""));
        session.thread.advance(Duration.ofSeconds(99));
        leader.asked.clear();
        session.thread.advance(Duration.ofSeconds(99));

        assertThat(leader.asked)
                .hasSizeBetween(1, 2)
                .allSatisfy(command -> assertThat(((GroupCommand.ShortenSession) command).memberId())
                        .isEqualTo("a"));
    }

    @Test
    void member_thatWasAnsweredLast_isNotTakenForAbandoned() throws MalformedRequestException {
        leader.answers = command -> new Response.ClassicJoined(3, "", false);
        AbandonedMembers.onHeartbeat(heartbeat("a"), Errors.NOT_COORDINATOR.code(), session);
        AbandonedMembers.onHeartbeat(heartbeat("a"), Errors.NONE.code(), session);

        join(request(""));

        assertThat(leader.asked).singleElement().isInstanceOf(ClassicCommand.Join.class);
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(session.thread.nanoTime());
    }

    private static HeartbeatRequestData heartbeat(String memberId) {
        return new HeartbeatRequestData().setGroupId("g").setMemberId(memberId);
    }

    private static JoinGroupRequestData request(String memberId, TopicPartition... owned) {
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId("g")
                .setMemberId(memberId)
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(300_000)
                .setProtocolType("consumer");
        byte[] metadata = Utils.toArray(
                ConsumerProtocol.serializeSubscription(new Subscription(List.of("t"), null, List.of(owned))));
        request.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(metadata));
        return request;
    }

    private JoinGroupResponseData join(JoinGroupRequestData request) throws MalformedRequestException {
        CompletableFuture<ApiMessage> answer = send(request);
        assertThat(answer).isDone();
        return (JoinGroupResponseData) answer.join();
    }

    private CompletableFuture<ApiMessage> send(JoinGroupRequestData request) throws MalformedRequestException {
        return ((Route.Answer) api.route(OpenSession.request(ApiKeys.JOIN_GROUP, 9, request), session)).message();
    }

    private static final class Leader extends GroupOwner {
        private final List<Command> asked = new ArrayList<>();
        private Function<Command, Response> answers = command -> AWAY;
        private boolean isAway;

        @Override
        public boolean hasLeader(String groupId) {
            return !isAway;
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            asked.add(command);
            return CompletableFuture.completedFuture(answers.apply(command));
        }
    }

    /** Its broker refuses the probe for its protocols, which shows that the client may join. */
    private static final class Session extends OpenSession {
        Session(Leader leader) {
            super(leader);
            software = ClientSoftware.JAVA;
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            if (key == ApiKeys.HEARTBEAT) {
                return CompletableFuture.completedFuture(
                        new HeartbeatResponseData().setErrorCode(Errors.UNKNOWN_MEMBER_ID.code()));
            }
            return CompletableFuture.completedFuture(
                    new JoinGroupResponseData().setErrorCode(Errors.INCONSISTENT_GROUP_PROTOCOL.code()));
        }
    }
}
