package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.Response;
import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class PatternLookupTest {
    private final BlockingQueue<Command> reports = new LinkedBlockingQueue<>();
    private final PatternLookup lookup = new PatternLookup(new NoGroups() {
        @Override
        public CompletableFuture<Response> submit(Command command) {
            reports.add(command);
            return super.submit(command);
        }
    });

    @Test
    void answerOfAStartingBroker_takesNoMatchAway() throws Exception {
        // Given
        MetadataResponseData full = new MetadataResponseData();
        full.brokers().add(new MetadataResponseBroker());
        full.topics().add(new MetadataResponseTopic().setName("orders"));

        // When
        lookup.resolve(
                "g",
                new TreeSet<>(List.of("ord.*")),
                new Answering(new MetadataResponseData()),
                ConsumerCommand.PatternsResolved::new);
        lookup.resolve(
                "g", new TreeSet<>(List.of("ord.*")), new Answering(full), ConsumerCommand.PatternsResolved::new);

        // Then
        assertThat(reports.poll(30, TimeUnit.SECONDS)).asString().contains("orders");
    }

    private record Answering(MetadataResponseData answer) implements ClientUpstream {
        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public short maxVersion(ApiKeys api) {
            return api.latestVersion();
        }
    }
}
