package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.PartitionEnds;
import io.muster.gateway.kafka.TopicCreator;
import java.util.concurrent.CompletableFuture;

/** Does the work that Streams heartbeat answers request: creates internal topics and reads changelog end offsets. */
public final class StreamsFollowUps {
    private final Coordinator coordinator;
    private final PartitionEnds endOffsets;
    private final InternalTopicCreation creation;

    public StreamsFollowUps(Coordinator coordinator, PartitionEnds endOffsets, TopicCreator controller) {
        this.coordinator = coordinator;
        this.endOffsets = endOffsets;
        this.creation = new InternalTopicCreation(coordinator, controller);
    }

    /** Starts the requested work, and adds any authorization failure to the answer. */
    CompletableFuture<Response> follow(
            String groupId, Response.StreamsHeartbeatResponse answer, ClientSession session) {
        if (!answer.followUps().endOffsetsToRead().isEmpty()) {
            var unused = endOffsets
                    .read(answer.followUps().endOffsetsToRead())
                    .thenCompose(ends -> coordinator.submit(new StreamsCommand.EndOffsetsRead(groupId, ends)));
        }
        return answer.followUps().topicsToCreate().isEmpty()
                ? CompletableFuture.completedFuture(answer)
                : creation.create(groupId, answer, session);
    }
}
