package io.muster.gateway.kafka.api.heartbeat;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.permissions.RememberedMembers;
import io.muster.gateway.upstream.PartitionBacklogs;
import io.muster.gateway.upstream.PartitionEnds;
import io.muster.gateway.upstream.TopicCreator;
import io.muster.gateway.upstream.TopicList;
import java.time.Duration;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of consumer and Streams members. */
public final class HeartbeatApis {
    private static final long REMEMBERED_BYTES = Runtime.getRuntime().maxMemory() / 32;
    private static final Duration REMEMBERED_FOR = Duration.ofMinutes(5);

    private HeartbeatApis() {}

    public static void register(
            ApiDispatcher apis,
            Coordinator coordinator,
            LiveBrokers live,
            TopicList topics,
            PartitionEnds endOffsets,
            PartitionBacklogs backlogs,
            TopicCreator controller) {
        RememberedMembers remembered =
                new RememberedMembers(REMEMBERED_BYTES, REMEMBERED_FOR.toNanos(), System::nanoTime);
        QuestionRunner questions = new QuestionRunner(
                coordinator,
                new PatternLookup(coordinator, topics),
                endOffsets,
                new InternalTopicCreation(coordinator, controller),
                new TopicReporter(coordinator, backlogs));
        var consumers = new ConsumerGroupHeartbeatApi(new HeartbeatPipeline(coordinator, remembered, questions));
        var streams = new StreamsGroupHeartbeatApi(new HeartbeatPipeline(coordinator, remembered, questions));
        apis.register(ApiKeys.CONSUMER_GROUP_HEARTBEAT, new MovedCoordinators(consumers, live));
        apis.register(ApiKeys.STREAMS_GROUP_HEARTBEAT, streams);
        apis.register(
                ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                new StreamsGroupTopologyDescriptionUpdateApi(coordinator));
    }
}
