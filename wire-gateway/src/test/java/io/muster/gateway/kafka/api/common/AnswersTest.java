package io.muster.gateway.kafka.api.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnswersTest {
    @Test
    void manyItems_areAskedAboutInTurns_andAnsweredInOrder() {
        // Given
        List<Integer> items = IntStream.range(0, 4_500).boxed().toList();
        List<CompletableFuture<Integer>> asked = new ArrayList<>();

        // When
        CompletableFuture<List<Integer>> all = Answers.inTurns(
                items,
                item -> {
                    asked.add(new CompletableFuture<>());
                    return asked.get(item);
                },
                Runnable::run);

        // Then
        assertThat(asked).hasSize(250);
        items.forEach(item -> asked.get(item).complete(item));
        assertThat(all).isCompletedWithValue(items);
    }
}
