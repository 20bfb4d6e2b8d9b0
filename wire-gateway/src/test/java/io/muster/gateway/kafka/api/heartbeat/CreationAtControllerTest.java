package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.NoGroups;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationAtControllerTest {
    @ParameterizedTest
    @CsvSource({
        "NOT_CONTROLLER, true, NONE",
        "NOT_CONTROLLER, false, NOT_CONTROLLER",
        "TOPIC_AUTHORIZATION_FAILED, true, TOPIC_AUTHORIZATION_FAILED"
    })
    void controller_isAsked_onlyForAPermittedClientAtAnotherBroker(Errors refusal, boolean permitted, Errors outcome) {
        // Given
        InternalTopicCreation creation = new InternalTopicCreation(new NoGroups(), request -> answer(Errors.NONE));

        // When
        ApiMessage answer = creation.send(new CreateTopicsRequestData(), new Refusing(refusal), permitted)
                .join();

        // Then
        assertThat(((CreateTopicsResponseData) answer).topics())
                .extracting("errorCode")
                .containsExactly(outcome.code());
    }

    private static CompletableFuture<ApiMessage> answer(Errors error) {
        CreateTopicsResponseData answer = new CreateTopicsResponseData();
        answer.topics().add(new CreatableTopicResult().setName("changelog").setErrorCode(error.code()));
        return CompletableFuture.completedFuture(answer);
    }

    private record Refusing(Errors error) implements ClientUpstream {
        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            return answer(error);
        }

        @Override
        public short maxVersion(ApiKeys api) {
            return api.latestVersion();
        }
    }
}
