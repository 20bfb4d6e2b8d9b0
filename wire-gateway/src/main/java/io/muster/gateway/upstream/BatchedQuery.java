package io.muster.gateway.upstream;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks one question about many groups in one request. One request is in flight at a time; the groups that come meanwhile go into the
 * next one, so no timer delays a group and no answer is older than its question. Confined to the network's thread.
 */
final class BatchedQuery<T> {
    private final Executor thread;
    private final Function<List<String>, CompletableFuture<Map<String, T>>> request;
    private final Map<String, CompletableFuture<T>> waiting = new LinkedHashMap<>();
    private int mostGroups;
    private boolean busy;

    /** @param request asks about these group ids, and gives the answers by group id */
    BatchedQuery(Executor thread, int mostGroups, Function<List<String>, CompletableFuture<Map<String, T>>> request) {
        this.thread = thread;
        this.mostGroups = mostGroups;
        this.request = request;
    }

    CompletableFuture<T> ask(String groupId) {
        CompletableFuture<T> answer = waiting.computeIfAbsent(groupId, id -> new CompletableFuture<>());
        sendSoon();
        return answer;
    }

    private void sendSoon() {
        if (!busy && !waiting.isEmpty()) {
            busy = true;
            thread.execute(this::send);
        }
    }

    private void send() {
        Map<String, CompletableFuture<T>> batch = take(mostGroups);
        var unused = CompletableFuture.completedFuture(List.copyOf(batch.keySet()))
                .thenCompose(request)
                .whenComplete((answers, failure) -> {
                    if (failure == null) {
                        batch.forEach((groupId, answer) -> complete(answer, groupId, answers.get(groupId)));
                    } else {
                        failed(batch, UpstreamException.unwrap(failure));
                    }
                    busy = false;
                    sendSoon();
                });
    }

    private Map<String, CompletableFuture<T>> take(int most) {
        Map<String, CompletableFuture<T>> batch = new LinkedHashMap<>();
        waiting.entrySet().stream().limit(most).forEach(entry -> batch.put(entry.getKey(), entry.getValue()));
        batch.keySet().forEach(waiting::remove);
        return batch;
    }

    private void complete(CompletableFuture<T> answer, String groupId, @Nullable T value) {
        if (value == null) {
            answer.completeExceptionally(new UpstreamException("upstream's answer leaves out group " + groupId));
        } else {
            answer.complete(value);
        }
    }

    private void failed(Map<String, CompletableFuture<T>> batch, Throwable failure) {
        if (failure instanceof UnsupportedVersionException && batch.size() > 1) {
            // The broker has no version of the request for several groups.
            mostGroups = 1;
            batch.forEach(this::askAgain);
            return;
        }
        // Each further batch would wait out a silent broker's timeout again.
        Map<String, CompletableFuture<T>> rest = take(waiting.size());
        batch.values().forEach(answer -> answer.completeExceptionally(failure));
        rest.values().forEach(answer -> answer.completeExceptionally(failure));
    }

    private void askAgain(String groupId, CompletableFuture<T> answer) {
        var unused = ask(groupId).thenApply(answer::complete).exceptionally(answer::completeExceptionally);
    }
}
