package io.muster.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.Users;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;

/** Requests in the name of a real classic member of a consumer group, by a user who may read the group, only describe it, or neither. */
final class MixedGroupQuestions {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String CLASSIC = "classic";
    private static final String MODERN = "modern";

    private MixedGroupQuestions() {}

    static void addTo(Map<String, Question> questions) {
        for (String right : List.of("open", "shown", "secret")) {
            String group = right + "-mixed";
            Errors expected = right.equals("open") ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED;
            questions.put(
                    "classic member of " + group,
                    new Question(
                            Requests.READER,
                            reader -> reader.as(Users.ADMINISTRATOR, on -> {
                                int generation = found(on, group);
                                // A member only moves to a newer connection.
                                on.as(
                                        Requests.READER,
                                        later -> assertThat(ask(later, group, generation))
                                                .containsOnly(expected));
                                delete(on, group);
                            })));
        }
    }

    /** Returns the classic member's generation. */
    private static int found(Exchange on, String group) {
        Awaitility.await()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(() -> on.connection()
                                .call(
                                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                                        1,
                                        HeartbeatQuestions.join(group, MODERN, List.of("shown")),
                                        ConsumerGroupHeartbeatResponseData.class)
                                .errorCode()
                        == Errors.NONE.code());
        return join(on, group).generationId();
    }

    private static List<Errors> ask(Exchange on, String group, int foundedAt) {
        JoinGroupResponseData joined = join(on, group);
        on.add("join", joined.errorCode(), joined.memberId());
        // Kafka's generation depends on whether its assignment interval has passed.
        int generation = Math.max(foundedAt, joined.generationId());
        SyncGroupResponseData synced = on.connection()
                .call(
                        ApiKeys.SYNC_GROUP,
                        4,
                        new SyncGroupRequestData()
                                .setGroupId(group)
                                .setMemberId(CLASSIC)
                                .setGenerationId(generation),
                        SyncGroupResponseData.class);
        on.add("sync", synced.errorCode(), synced.assignment().length > 0);
        HeartbeatResponseData beat = on.connection()
                .call(
                        ApiKeys.HEARTBEAT,
                        4,
                        new HeartbeatRequestData()
                                .setGroupId(group)
                                .setMemberId(CLASSIC)
                                .setGenerationId(generation),
                        HeartbeatResponseData.class);
        on.add("heartbeat", beat.errorCode());
        return List.of(
                Errors.forCode(joined.errorCode()),
                Errors.forCode(synced.errorCode()),
                Errors.forCode(beat.errorCode()),
                leave(on, group, List.of(CLASSIC)));
    }

    private static JoinGroupResponseData join(Exchange on, String group) {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(group)
                .setMemberId(CLASSIC)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(30_000)
                .setRebalanceTimeoutMs(30_000);
        byte[] subscription = Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of("in"))));
        join.protocols().add(new JoinGroupRequestProtocol().setName("range").setMetadata(subscription));
        return on.connection().call(ApiKeys.JOIN_GROUP, 9, join, JoinGroupResponseData.class);
    }

    private static Errors leave(Exchange on, String group, List<String> memberIds) {
        List<MemberIdentity> members = memberIds.stream()
                .map(id -> new MemberIdentity().setMemberId(id))
                .toList();
        LeaveGroupResponseData left = on.connection()
                .call(
                        ApiKeys.LEAVE_GROUP,
                        4,
                        new LeaveGroupRequestData().setGroupId(group).setMembers(members),
                        LeaveGroupResponseData.class);
        on.add("leave", left.errorCode(), left.members());
        return Errors.forCode(left.errorCode());
    }

    /** The answer to the leave shows whether the classic member was still there. Other questions list all groups. */
    private static void delete(Exchange on, String group) {
        leave(on, group, List.of(CLASSIC, MODERN));
        DeleteGroupsResponseData deleted = on.connection()
                .call(
                        ApiKeys.DELETE_GROUPS,
                        2,
                        new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                        DeleteGroupsResponseData.class);
        on.add("delete", deleted.results().find(group).errorCode());
    }
}
