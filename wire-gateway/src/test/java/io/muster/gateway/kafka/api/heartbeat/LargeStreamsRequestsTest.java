package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.ClientLimit;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsCommand;
import io.muster.core.value.GroupError;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.upstream.TopicCreator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class LargeStreamsRequestsTest {
    private final List<Command> submitted = new ArrayList<>();
    private final NoGroups coordinator = new NoGroups() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            submitted.add(command);
            return super.submit(command);
        }
    };
    private final Session session = new Session();

    private final class Session extends OpenSession {
        Session() {
            super(coordinator);
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            throw new AssertionError("The client's broker was asked: " + api);
        }
    }

    @Test
    void excess_ofOneSubtopologyTooMany_namesTheLimit() {
        int max = ClientLimit.SUBTOPOLOGIES.max();

        assertThat(StreamsRequests.excess(withSubtopologies(max))).isEmpty();
        assertThat(StreamsRequests.excess(withSubtopologies(max + 1)))
                .contains(new Refused(
                        GroupError.STREAMS_INVALID_TOPOLOGY,
                        ClientLimit.SUBTOPOLOGIES.check(max + 1).orElseThrow()));
    }

    @Test
    void refusal_thatQuotesThousandsOfNames_canBeWritten() {
        var answer = StreamsResponses.heartbeat(
                new Refused(GroupError.STREAMS_INVALID_TOPOLOGY, "\u20ac".repeat(100_000)), (short) 0);

        assertThat(MessageUtil.toByteBufferAccessor(answer, (short) 0).remaining())
                .isBetween(1, (int) Short.MAX_VALUE);
    }

    @Test
    void creation_ofManyPartitions_takesSeveralRequests_andStopsAtALostOne() {
        // Given
        List<InternalTopic> topics = Stream.of("a", "b", "c", "d", "e")
                .map(name -> new InternalTopic(name, 2_000, 0, new TreeMap<>()))
                .toList();
        List<Integer> sizes = new ArrayList<>();
        TopicCreator controller = new TopicCreator() {
            @Override
            public CompletableFuture<ApiMessage> create(CreateTopicsRequestData request) {
                sizes.add(request.topics().size());
                return sizes.size() == 1
                        ? CompletableFuture.completedFuture(new CreateTopicsResponseData())
                        : CompletableFuture.failedFuture(new IllegalStateException("lost"));
            }

            @Override
            public boolean replacesClients() {
                return true;
            }
        };
        StreamsHeartbeatResponse answer = new StreamsHeartbeatResponse(
                "m",
                1,
                Response.MemberSettings.NONE,
                List.of(),
                null,
                new Response.EndpointInformation(0, null),
                false,
                List.of(new BrokerQuestion.CreateTopics(topics)));

        // When
        new InternalTopicCreation(coordinator, controller)
                .create("g", topics, answer, session)
                .join();

        // Then
        assertThat(sizes).containsExactly(2, 2);
        assertThat(submitted)
                .containsExactly(new StreamsCommand.InternalTopicsReported(
                        "g", new TreeMap<>(Map.of("c", "lost", "d", "lost", "e", "lost"))));
    }

    private static StreamsGroupHeartbeatRequestData withSubtopologies(int count) {
        return new StreamsGroupHeartbeatRequestData()
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(
                                Collections.nCopies(count, new StreamsGroupHeartbeatRequestData.Subtopology())));
    }
}
