package io.muster.gateway.kafka.api;

import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.ErrorResponses;
import io.muster.gateway.kafka.KafkaRequest;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.MalformedRequestException;
import io.muster.gateway.kafka.Route;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Retriable fallback answers to consumer requests while the broker is silent. Without them, these requests would block the later
 * replies that a member needs to find its coordinator.
 *
 * @param whenSilent the fallback answer; empty if the request's version has no suitable one
 */
record SilentAnswers(Api api, BiFunction<KafkaRequest, ClientSession, Optional<Route.WhenSilent>> whenSilent)
        implements Api {
    private static final short FIRST_FETCH_WITH_TOPIC_IDS = 13;

    /**
     * Closes the connection so that the client tries another broker; it would keep asking one that seems to answer. If there is no
     * other, uses {@link #withoutBrokers}.
     */
    static Api metadata(Api api, LiveBrokers live) {
        return new SilentAnswers(
                new Read(api),
                (request, session) -> Optional.of(() ->
                        live.otherThan(session.brokerId()).isPresent() ? Optional.empty() : withoutBrokers(request)));
    }

    /**
     * Answers with no brokers and no leaders, which makes clients keep their metadata and retry. A request for all topics closes the
     * connection instead, because an empty answer would mean that there are none.
     */
    private static Optional<ApiMessage> withoutBrokers(KafkaRequest request) {
        return request.readBody()
                .map(MetadataRequestData.class::cast)
                .filter(asked -> !isForAllTopics(asked, request.version()))
                .flatMap(asked -> asked.topics().isEmpty()
                        ? Optional.of(new MetadataResponseData())
                        : ErrorResponses.ifAffordable(request, asked, Errors.LEADER_NOT_AVAILABLE));
    }

    private static boolean isForAllTopics(MetadataRequestData asked, short version) {
        return asked.topics() == null || (version == 0 && asked.topics().isEmpty());
    }

    /**
     * Uses the only top-level fetch error that makes a consumer refresh its metadata. Older versions lack it; closing the connection
     * has the same effect.
     */
    static Api fetch(Api api) {
        return new SilentAnswers(
                api,
                (request, session) -> request.version() < FIRST_FETCH_WITH_TOPIC_IDS
                        ? Optional.empty()
                        : Optional.of(() -> Optional.of(
                                new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_TOPIC_ID_ERROR.code()))));
    }

    /** A request addressed to partition leaders. */
    static Api ofLeaders(ApiKeys key) {
        return new SilentAnswers(
                new Read(new Unread(key)),
                (request, session) -> request.readBody()
                        .map(body -> () -> Optional.of(ErrorResponses.of(request, body, Errors.LEADER_NOT_AVAILABLE))));
    }

    @Override
    public ApiKeys key() {
        return api.key();
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        Route route = api.route(request, session);
        Optional<Route.WhenSilent> heard = whenSilent.apply(request, session);
        return route instanceof Route.Pass pass && heard.isPresent() ? pass.orWhenSilent(heard.get()) : route;
    }

    /** An API whose requests are passed as they are. */
    private record Unread(ApiKeys key) implements Api {
        @Override
        public Route route(KafkaRequest request, ClientSession session) {
            return Route.Pass.UNREAD;
        }
    }

    /** An API whose requests are forwarded, and also decoded if their version is known and they are not too costly. */
    private record Read(Api api) implements Api {
        @Override
        public ApiKeys key() {
            return api.key();
        }

        @Override
        public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
            if (key().isVersionSupported(request.version())) {
                var unused = request.bodyIfAffordable(ApiMessage.class);
            }
            return api.route(request, session);
        }
    }
}
