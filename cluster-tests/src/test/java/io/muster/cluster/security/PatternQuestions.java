package io.muster.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;

/** Patterns match only topics that the member may describe, and all of them. */
final class PatternQuestions {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private PatternQuestions() {}

    static void addTo(Map<String, Question> questions) {
        for (String pattern : List.of(".*", "s.*", "in|secret")) {
            questions.put(
                    "topics that match " + pattern,
                    new Question(Requests.READER, on -> matched(on, "open-pattern-" + pattern.length(), pattern)));
        }
    }

    /** How many partitions the only member of a group gets; every topic has another number of them. */
    private static void matched(Exchange on, String group, String pattern) {
        ConsumerGroupHeartbeatRequestData request =
                HeartbeatQuestions.join(group, "reader", List.of()).setSubscribedTopicRegex(pattern);
        ConsumerGroupHeartbeatResponseData joined = heartbeat(on.connection(), request);
        on.add("join", joined.errorCode());
        ConsumerGroupHeartbeatRequestData next = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId("reader")
                .setMemberEpoch(joined.memberEpoch());
        AtomicReference<ConsumerGroupHeartbeatResponseData> last = new AtomicReference<>();
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
            ConsumerGroupHeartbeatResponseData answer = heartbeat(on.connection(), next);
            next.setMemberEpoch(answer.memberEpoch());
            last.set(answer);
            if (answer.errorCode() == 0) {
                assertThat(answer.assignment()).as("%s", answer).isNotNull();
                assertThat(answer.assignment().topicPartitions()).isNotEmpty();
            }
        });
        ConsumerGroupHeartbeatResponseData told = last.get();
        on.add(
                "assigned",
                told.errorCode(),
                told.assignment().topicPartitions().stream()
                        .map(topic -> topic.partitions().size())
                        .sorted()
                        .toList());
    }

    private static ConsumerGroupHeartbeatResponseData heartbeat(
            RawKafka connection, ConsumerGroupHeartbeatRequestData request) {
        return connection.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class);
    }
}
