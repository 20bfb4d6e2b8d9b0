package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import java.util.Optional;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Forwards SaslAuthenticate, and reports the broker's answer to the connection. */
final class SaslAuthenticateApi implements Api {

    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        return Route.Forward.rewritten(body -> {
            session.onSaslResponse((SaslAuthenticateResponseData)
                    KafkaFrames.readResponse(body, ApiKeys.SASL_AUTHENTICATE, request.version()));
            return Optional.empty();
        });
    }
}
