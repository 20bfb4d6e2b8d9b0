package io.muster.admin.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps work within the deadline of the current call. Needs the call's gRPC context. */
public final class CallDeadlines {
    private CallDeadlines() {}

    /** What is left of the caller's time, or {@code otherwiseMillis} if it set no deadline. */
    public static long remainingMillis(long otherwiseMillis) {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null ? otherwiseMillis : deadline.timeRemaining(TimeUnit.MILLISECONDS);
    }

    /** How long to wait for a part that the answer can do without. Leaves a fifth of the caller's time for the answer. */
    public static long partMillis(long maxMillis) {
        return Math.min(maxMillis, remainingMillis(Long.MAX_VALUE) / 5 * 4);
    }

    /** As {@link #partMillis(long)}, limited only by the caller. */
    public static long partMillis() {
        return remainingMillis(LeaderCalls.TIMEOUT_MILLIS) / 5 * 4;
    }

    /** A shard's part of a list, or {@code missing} if that part fails or leaves too little time for the answer. */
    public static <T> T partOr(Supplier<T> part, T missing) {
        try {
            return CallThreads.within(partMillis(remainingMillis(LeaderCalls.TIMEOUT_MILLIS)), part);
        } catch (RuntimeException _) {
            return missing;
        }
    }

    /** How long to wait for the brokers, where their silence must not make this node look slow. */
    public static long brokersMillis() {
        return partMillis() / 2;
    }

    /** Throws if the caller has cancelled, or its deadline has passed. */
    public static void requireNotCancelled() {
        Status ended = Contexts.statusFromCancelled(Context.current());
        if (ended != null) {
            throw ended.asRuntimeException();
        }
    }
}
