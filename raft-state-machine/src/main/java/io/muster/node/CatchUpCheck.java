package io.muster.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Whether every shard has caught up with its leader once since the Raft server started. Never blocks. Thread-safe. */
final class CatchUpCheck {
    /** The leader that was asked may hang. */
    private static final long ATTEMPT_SECONDS = 15;

    private final IntFunction<CompletableFuture<Boolean>> confirm;

    @GuardedBy("this")
    private final List<CompletableFuture<Boolean>> attempts;

    /** @param confirm completes with whether a shard has applied all that its leader had acknowledged when it was called */
    CatchUpCheck(int shards, IntFunction<CompletableFuture<Boolean>> confirm) {
        this.confirm = confirm;
        this.attempts = new ArrayList<>(Collections.nCopies(shards, CompletableFuture.completedFuture(false)));
    }

    /** Asks again for each shard whose last attempt has failed; a later call has the result. */
    synchronized boolean isCaughtUp() {
        boolean all = true;
        for (int shard = 0; shard < attempts.size(); shard++) {
            if (!attempts.get(shard).getNow(true)) {
                attempts.set(shard, confirm.apply(shard).completeOnTimeout(false, ATTEMPT_SECONDS, TimeUnit.SECONDS));
            }
            all &= attempts.get(shard).getNow(false);
        }
        return all;
    }
}
