package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.KafkaRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** An API whose responses name brokers only after a leader has moved (KIP-951). All other responses pass without being decoded. */
final class EndpointRewritingApi implements Api {

    private final List<Route.Forward> byVersion;

    /**
     * @param firstVersion older versions have no node endpoints
     * @param change changes the response in place; false if nothing was to change
     */
    EndpointRewritingApi(ApiKeys key, int firstVersion, Predicate<ApiMessage> change) {
        this.byVersion = IntStream.rangeClosed(0, key.latestVersion())
                .mapToObj(version -> version < firstVersion
                        ? Route.Forward.UNREAD
                        : Route.Forward.rewritten(new Walked(
                                WalkSteps.of(key.messageType.responseSchemas()[version]),
                                AddressRewrites.rewrite(key, (short) version, change))))
                .toList();
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        return byVersion.get(request.version());
    }

    private record Walked(List<WalkSteps.Step> steps, Route.ResponseRewrite decoded) implements Route.ResponseRewrite {
        @Override
        public boolean appliesTo(ByteBuffer[] frame) {
            return EndpointWalk.finds(steps, frame);
        }

        /** The length has been sent when the endpoints come, so they are left out. Clients then use their metadata. */
        @Override
        public Optional<Consumer<ByteBuffer>> inPlace() {
            return Optional.of(EndpointWalk.blanking(steps));
        }

        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            return decoded.rewrite(body);
        }
    }
}
