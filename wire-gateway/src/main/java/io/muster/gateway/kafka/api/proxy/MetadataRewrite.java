package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.kafka.CachedCoordinators;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.HashCollisions;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MessageHead;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/**
 * Changes the brokers in Metadata responses. The topics pass unread: the client chooses how many there are, and their names.
 *
 * @param change changes the fields before the topics, in place
 */
record MetadataRewrite(Consumer<MetadataResponseData> change) {
    /** The refusal, if a decoded answer to this request would take too long to fill. */
    static Optional<String> collisionRefusal(MetadataRequestData asked) {
        return HashCollisions.refusalIfSized(Stream.ofNullable(asked.topics())
                .flatMap(List::stream)
                .map(topic -> new MetadataResponseTopic().setName(topic.name())));
    }

    /** Also notes that this request's client gets metadata, and lists the alias that it may be looking for. */
    MetadataRewrite forClient(KafkaRequest request, CachedCoordinators cached) {
        boolean brokersOnly = request.decodedBody()
                .map(body -> ((MetadataRequestData) body).topics())
                .filter(List::isEmpty)
                .isPresent();
        return new MetadataRewrite(change.andThen(answer -> {
            if (answer.brokers().isEmpty()) {
                return;
            }
            long nowNanos = System.nanoTime();
            cached.onMetadata(nowNanos);
            cached.listedAlias(nowNanos)
                    .filter(alias -> brokersOnly && answer.brokers().find(alias.id()) == null)
                    .ifPresent(alias -> answer.brokers()
                            .add(new MetadataResponseBroker()
                                    .setNodeId(alias.id())
                                    .setHost(alias.address().host())
                                    .setPort(alias.address().port())));
        }));
    }

    Route forward(short version) {
        return Route.Forward.rewritten(body -> {
            MessageHead<MetadataResponseData> head =
                    MessageHead.read(new MetadataResponseData(), version, "topics", body);
            change.accept(head.fields());
            return Optional.of(head.withRestOf(body));
        });
    }
}
