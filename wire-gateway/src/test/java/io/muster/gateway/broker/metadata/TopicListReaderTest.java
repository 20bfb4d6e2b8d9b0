package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.collection.NameSet;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TopicListReaderTest {
    private final AtomicInteger requests = new AtomicInteger();
    private final CompletableFuture<Void> asked = new CompletableFuture<>();
    private volatile CompletableFuture<Void> mayAnswer = CompletableFuture.completedFuture(null);
    private volatile List<String> topics = List.of("old");
    private volatile boolean starting;
    private StandInBroker broker;
    private BrokerClient client;
    private TopicListReader reader;

    @BeforeEach
    void start() throws Exception {
        broker = new StandInBroker();
        broker.answers(ApiKeys.METADATA, request -> metadata());
        client = new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of()));
        reader = new TopicListReader(client);
    }

    @AfterEach
    void stop() throws Exception {
        mayAnswer.complete(null);
        reader.close();
        client.close();
        broker.close();
    }

    @Test
    void thousandCalls_duringARequest_shareTheNextOne() throws Exception {
        // Given
        mayAnswer = new CompletableFuture<>();
        CompletableFuture<NameSet> first = reader.next();
        asked.get(30, TimeUnit.SECONDS);
        topics = List.of("old", "new");

        // When
        List<CompletableFuture<NameSet>> later =
                Stream.generate(reader::next).limit(1_000).toList();
        mayAnswer.complete(null);

        // Then
        assertThat(await(first)).containsExactly("old");
        for (CompletableFuture<NameSet> result : later) {
            assertThat(await(result)).containsExactly("new", "old");
        }
        assertThat(requests).hasValue(2);
    }

    @Test
    void name_goesOnceTwoAnswersInARowLackIt() throws Exception {
        await(reader.next());

        topics = List.of("new");

        assertThat(await(reader.next())).containsExactly("new", "old");
        assertThat(await(reader.next())).containsExactly("new");
    }

    @Test
    void answerOfAStartingBroker_failsOnlyThoseWhoWaitForIt() throws Exception {
        starting = true;
        assertThatThrownBy(() -> await(reader.next())).hasRootCauseInstanceOf(UpstreamException.class);

        starting = false;
        assertThat(await(reader.next())).containsExactly("old");
    }

    private static List<String> await(CompletableFuture<NameSet> result) throws Exception {
        return List.copyOf(result.get(30, TimeUnit.SECONDS));
    }

    private Optional<ApiMessage> metadata() {
        MetadataResponseData answer = new MetadataResponseData();
        if (!starting) {
            answer.brokers()
                    .add(new MetadataResponseBroker().setHost("127.0.0.1").setPort(broker.port()));
            topics.forEach(name -> answer.topics().add(new MetadataResponseTopic().setName(name)));
        }
        requests.incrementAndGet();
        asked.complete(null);
        mayAnswer.join();
        return Optional.of(answer);
    }
}
