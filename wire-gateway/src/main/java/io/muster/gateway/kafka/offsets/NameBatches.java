package io.muster.gateway.kafka.offsets;

import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Splits a question about a client's names into several requests to the broker. That bounds each answer, some of which take cubic
 * time to build and to decode if the names collide.
 */
public final class NameBatches {
    private static final int NAMES_PER_REQUEST = 250;

    private NameBatches() {}

    /** Asks about all batches at once, and about one empty batch if there are no names. The answers are in order. */
    public static <N, A> CompletableFuture<List<A>> ask(List<N> names, Function<List<N>, CompletableFuture<A>> call) {
        List<CompletableFuture<A>> answers = new ArrayList<>();
        for (int from = 0; from == 0 || from < names.size(); from += NAMES_PER_REQUEST) {
            answers.add(call.apply(names.subList(from, Math.min(names.size(), from + NAMES_PER_REQUEST))));
        }
        return Futures.all(answers);
    }
}
