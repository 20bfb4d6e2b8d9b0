package io.muster.gateway.coordinator;

import io.muster.core.limit.RefusalReason;
import io.muster.core.message.Command;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.session.CoordinatorAnswer;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A request on its way to a shard's leader.
 *
 * @param number rises with each request; also its correlation id
 * @param failoverDeadlineNanos until when it may wait for a leader
 * @param deadlineNanos until when its answer may take
 * @param answer called once, on any thread; never with {@link CoordinatorAnswer.NotLeader}
 */
record PendingRequest(
        long number,
        Question question,
        long failoverDeadlineNanos,
        long deadlineNanos,
        Consumer<CoordinatorAnswer> answer) {
    static final String STALE = "The request has waited too long in the gateway.";

    /** Whether it may still be sent. */
    boolean isWanted() {
        return !(question instanceof Question.Decide decide) || decide.wanted().getAsBoolean();
    }

    /** Answers that the request was not carried out. Like {@link #abandon}, never called under a lock. */
    void refuse(RefusalReason reason) {
        answer.accept(
                new CoordinatorAnswer.Decided(new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, reason)));
    }

    void refuse(String message) {
        refuse(RefusalReason.of(message));
    }

    /** A request that was sent but not answered has an unknown outcome. */
    void abandon() {
        answer.accept(new CoordinatorAnswer.Decided(
                new Response.Refused(GroupError.NOT_COORDINATOR, "The leader of the group's shard was lost.")));
    }

    /** What is asked. */
    sealed interface Question {
        /**
         * That a command is decided, if it is still wanted when its turn comes.
         *
         * @param askedNanos when it was submitted
         * @param waitsUntilNanos until when the leader may let it wait
         */
        record Decide(
                Command command, BooleanSupplier wanted, LongSupplier nanoClock, long askedNanos, long waitsUntilNanos)
                implements Question {
            Decide(Command command, BooleanSupplier wanted, LongSupplier nanoClock, long waitsUntilNanos) {
                this(command, wanted, nanoClock, nanoClock.getAsLong(), waitsUntilNanos);
            }

            /** What is left of its time now. */
            int timeoutMillis() {
                return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(waitsUntilNanos - nanoClock.getAsLong()));
            }

            /** The command as it is sent now: a connection must not look younger because its request has waited for a leader. */
            Command toSend() {
                long waitedMillis = TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - askedNanos);
                return waitedMillis > 0
                                && command instanceof MemberRequest request
                                && request.connection().isKnown()
                        ? request.withConnection(request.connection().after(waitedMillis))
                        : command;
            }
        }

        /** The groups of a shard. */
        record ListGroups(int shard) implements Question {}
    }
}
