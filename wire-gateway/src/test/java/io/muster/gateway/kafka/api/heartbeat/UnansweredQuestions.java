package io.muster.gateway.kafka.api.heartbeat;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.permissions.RememberedMembers;
import java.util.concurrent.CompletableFuture;

/** For the tests of heartbeats whose responses ask nothing of the brokers. */
final class UnansweredQuestions {
    private UnansweredQuestions() {}

    static ConsumerGroupHeartbeatApi consumerApi(Coordinator coordinator) {
        return new ConsumerGroupHeartbeatApi(pipeline(coordinator));
    }

    static HeartbeatPipeline pipeline(Coordinator coordinator) {
        return new HeartbeatPipeline(
                coordinator, new RememberedMembers(10_000, Long.MAX_VALUE, () -> 0L), runner(coordinator));
    }

    static QuestionRunner runner(Coordinator coordinator) {
        return new QuestionRunner(
                coordinator,
                new PatternLookup(coordinator, CompletableFuture::new),
                partitions -> new CompletableFuture<>(),
                new InternalTopicCreation(coordinator, request -> new CompletableFuture<>()),
                new TopicReporter(coordinator, (groupId, partitions) -> new CompletableFuture<>()));
    }
}
