package io.muster.gateway.kafka.api.heartbeat;

import static io.muster.gateway.kafka.api.heartbeat.FoundingJoins.MAX_PER_TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.api.common.MemberRequests;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which joins reach the leader while many new groups start at one broker. */
final class BurstOfJoinsTest {
    private final Map<String, CompletableFuture<Response>> submitted = new LinkedHashMap<>();
    private final GroupOwner coordinator = new GroupOwner() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            return submitted.computeIfAbsent(command.groupId(), groupId -> new CompletableFuture<>());
        }
    };
    private final ConsumerGroupHeartbeatApi api = UnansweredQuestions.consumerApi(coordinator);
    private final OpenSession session = sessionAt(0);

    @BeforeEach
    void takeAllTurns() throws MalformedRequestException {
        for (int i = 0; i < MAX_PER_TENANT; i++) {
            api.route(join("new-" + i), session);
        }
        assertThat(submitted).hasSize(MAX_PER_TENANT);
    }

    @Test
    void join_ofOneMoreNewGroup_waitsUntilAnotherIsAnswered() throws MalformedRequestException {
        api.route(join("next"), session);
        assertThat(submitted).doesNotContainKey("next");

        submitted.get("new-0").complete(new Response.Refused(GroupError.NOT_COORDINATOR, "not now"));
        session.thread.advance(Duration.ZERO);

        assertThat(submitted).containsKey("next");
    }

    @Test
    void join_ofAnOwnedGroup_orAtAnotherBroker_doesNotWait() throws MalformedRequestException {
        api.route(join("g"), session);
        api.route(join("elsewhere"), sessionAt(1));

        assertThat(submitted).containsKeys("g", "elsewhere");
    }

    @Test
    void join_withoutATurnInTime_getsARetriableError() throws MalformedRequestException {
        KafkaRequest late = join("late");
        CompletableFuture<ApiMessage> answer = ((Route.Answer) api.route(late, session)).message();

        session.thread.advance(Duration.ofNanos(late.deadlineNanos() / 2 - 1_000));
        assertThat(answer).isNotDone();
        session.thread.advance(Duration.ofNanos(late.deadlineNanos() / 2 - MemberRequests.MIN_WAIT_NANOS + 1_000));
        session.thread.advance(Duration.ofMillis(700)); // the client repeats this refusal at once, so it is delayed

        assertThat(answer.getNow(null))
                .isInstanceOfSatisfying(
                        ConsumerGroupHeartbeatResponseData.class,
                        response -> assertThat(Errors.forCode(response.errorCode()))
                                .isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS));
        assertThat(submitted).doesNotContainKey("late");
    }

    private static KafkaRequest join(String groupId) throws MalformedRequestException {
        return OpenSession.request(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                1,
                new ConsumerGroupHeartbeatRequestData().setGroupId(groupId).setMemberId("m"));
    }

    private OpenSession sessionAt(int brokerId) {
        return new OpenSession(coordinator) {
            @Override
            public int brokerId() {
                return brokerId;
            }
        };
    }
}
