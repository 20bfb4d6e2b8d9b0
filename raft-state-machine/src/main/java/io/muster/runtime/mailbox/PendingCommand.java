package io.muster.runtime.mailbox;

import io.muster.core.message.Arrival;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import java.util.concurrent.CompletableFuture;

/**
 * A command that is not answered yet.
 *
 * @param arrivedAtMillis monotonic time of its arrival
 * @param deadlineMillis monotonic time from which it may wait no longer
 */
public record PendingCommand(
        Command command,
        long arrivedAtMillis,
        long deadlineMillis,
        String freshId,
        CompletableFuture<Response> answer) {

    /** Wraps an internal command, whose answer is ignored. */
    public static PendingCommand internal(InternalCommand command, long nowMillis) {
        return new PendingCommand(command, nowMillis, nowMillis, "", new CompletableFuture<>());
    }

    /** Another command that gets the same answer. */
    public PendingCommand with(Command next) {
        return new PendingCommand(next, arrivedAtMillis, deadlineMillis, freshId, answer);
    }

    public Arrival arrival(boolean mayWait) {
        return new Arrival(command, arrivedAtMillis, freshId, mayWait);
    }

    /** Whether the sender uses the answer. Answers to internal commands are ignored. */
    boolean isAnswerRead() {
        return !(command instanceof InternalCommand || command instanceof CommitCommand.Settled);
    }

    public void answer(Response response) {
        answer.complete(response);
    }

    public void refuse(GroupError error, String message) {
        answer.complete(new Response.Refused(error, message));
    }
}
