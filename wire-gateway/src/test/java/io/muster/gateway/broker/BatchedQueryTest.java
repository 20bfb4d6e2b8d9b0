package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.upstream.UpstreamException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class BatchedQueryTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<List<String>> asked = new ArrayList<>();
    private final Queue<CompletableFuture<Map<String, Integer>>> inFlight = new ArrayDeque<>();
    private final BatchedQuery<Integer> query = new BatchedQuery<>(tasks::add, 2, groupIds -> {
        CompletableFuture<Map<String, Integer>> answers = new CompletableFuture<>();
        asked.add(groupIds);
        inFlight.add(answers);
        return answers;
    });

    @Test
    void question_isNotAnsweredByARequestThatWasSentBefore() {
        // Given
        CompletableFuture<Integer> first = query.ask("a");
        CompletableFuture<Map<String, Integer>> request = send();

        // When
        CompletableFuture<Integer> second = query.ask("a");
        request.complete(Map.of("a", 1));
        send().complete(Map.of("a", 2));

        // Then
        assertThat(first).isCompletedWithValue(1);
        assertThat(second).isCompletedWithValue(2);
    }

    @Test
    void broker_withoutBatches_isAskedGroupByGroup() {
        // Given
        CompletableFuture<Integer> sum = query.ask("a").thenCombine(query.ask("b"), Integer::sum);

        // When
        send().completeExceptionally(new UnsupportedVersionException("one group only"));
        send().complete(Map.of("a", 1));
        send().complete(Map.of("b", 2));

        // Then
        assertThat(asked).containsExactly(List.of("a", "b"), List.of("a"), List.of("b"));
        assertThat(sum).isCompletedWithValue(3);
    }

    @Test
    void failure_failsTheGroupsThatWaitToo() {
        // Given
        List<CompletableFuture<Integer>> answers =
                Stream.of("a", "b", "c").map(query::ask).toList();

        // When
        send().completeExceptionally(new UpstreamException("silent"));

        // Then
        assertThat(answers).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(tasks).isEmpty();
    }

    @Test
    void group_thatFailsItsBatch_failsAlone() {
        // Given
        List<CompletableFuture<Integer>> answers =
                Stream.of("bad", "b", "c").map(query::ask).toList();

        // When
        send().completeExceptionally(new RuntimeException("too long to be serialized"));
        send().completeExceptionally(new RuntimeException("too long to be serialized"));
        send().complete(Map.of("b", 2));
        send().complete(Map.of("c", 3));

        // Then
        assertThat(asked).containsExactly(List.of("bad", "b"), List.of("bad"), List.of("b"), List.of("c"));
        assertThat(answers.get(0)).isCompletedExceptionally();
        assertThat(answers.get(1)).isCompletedWithValue(2);
        assertThat(answers.get(2)).isCompletedWithValue(3);
    }

    private CompletableFuture<Map<String, Integer>> send() {
        tasks.remove().run();
        return inFlight.remove();
    }
}
