package io.muster.gateway.kafka.api.common;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.message.ErrorMapper;
import io.muster.support.Futures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Helps the APIs to turn the coordinator's responses into Kafka's. */
public final class Answers {
    /** The timeout of a permission check; shorter than any session. */
    public static final Duration PERMISSION_TIMEOUT = Duration.ofSeconds(3);

    /** A small part of the commands that a gateway may have at a coordinator, and few enough names for one request to a broker. */
    private static final int ITEMS_PER_TURN = 250;

    private Answers() {}

    /** The refusal in a response, or that of a response of the wrong kind. */
    public static Response.Refused refusal(Response response) {
        return response instanceof Response.Refused refused
                ? refused
                : new Response.Refused(
                        GroupError.COORDINATOR_NOT_AVAILABLE, "The coordinator gave an unexpected answer.");
    }

    /** The Kafka error of {@link #refusal}. */
    public static Errors errorOf(Response response) {
        return ErrorMapper.errorOf(refusal(response).error());
    }

    /** Whether the coordinator says that it has no such group. */
    public static boolean isNotFound(Response response) {
        return response instanceof Response.Refused refused && refused.error() == GroupError.GROUP_ID_NOT_FOUND;
    }

    /** Answers only if the client may READ the group. Otherwise refuses, with a retriable error if the broker does not respond. */
    public static CompletableFuture<ApiMessage> forReader(
            ClientSession session,
            String groupId,
            Supplier<CompletableFuture<ApiMessage>> answer,
            Function<Errors, ApiMessage> refusal) {
        CompletableFuture<Errors> checked = session.permissions()
                .mayRead(groupId)
                .thenApply(may -> may ? Errors.NONE : Errors.GROUP_AUTHORIZATION_FAILED);
        return session.thread()
                .orTimeout(checked, PERMISSION_TIMEOUT)
                .exceptionally(unknown -> Errors.COORDINATOR_NOT_AVAILABLE)
                .thenCompose(error ->
                        error == Errors.NONE ? answer.get() : CompletableFuture.completedFuture(refusal.apply(error)));
    }

    /** Asks about all groups at once. The answers are by group id, in the same order. */
    public static <T> CompletableFuture<Map<String, T>> byGroup(
            List<String> groupIds, Function<String, CompletableFuture<T>> ask) {
        return Futures.all(groupIds.stream().map(ask).toList()).thenApply(answers -> {
            Map<String, T> byId = new LinkedHashMap<>();
            for (int i = 0; i < groupIds.size(); i++) {
                byId.put(groupIds.get(i), answers.get(i));
            }
            return byId;
        });
    }

    /**
     * Asks about many items, a limited number at a time, so that other clients' commands get between them. The answers are in order.
     *
     * @param thread starts all turns but the first
     */
    public static <I, T> CompletableFuture<List<T>> inTurns(
            List<I> items, Function<I, CompletableFuture<T>> ask, Executor thread) {
        return inBatches(items, batch -> Futures.all(batch.stream().map(ask).toList()), thread);
    }

    /** Like {@link #inTurns}, but asks about all items of a turn together. */
    public static <I, T> CompletableFuture<List<T>> inBatches(
            List<I> items, Function<List<I>, CompletableFuture<List<T>>> ask, Executor thread) {
        List<T> answers = new ArrayList<>();
        Function<Integer, CompletableFuture<Void>> turn =
                from -> ask.apply(items.subList(from, Math.min(items.size(), from + ITEMS_PER_TURN)))
                        .thenAccept(answers::addAll);
        CompletableFuture<Void> last = turn.apply(0);
        for (int next = ITEMS_PER_TURN; next < items.size(); next += ITEMS_PER_TURN) {
            int from = next;
            last = last.thenComposeAsync(done -> turn.apply(from), thread);
        }
        return last.thenApply(done -> answers);
    }
}
