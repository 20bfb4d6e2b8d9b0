package io.muster.runtime;

import io.muster.core.Arrival;
import io.muster.core.Command;
import io.muster.core.CommitCommand;
import io.muster.core.GroupError;
import io.muster.core.InternalCommand;
import io.muster.core.Response;
import java.util.concurrent.CompletableFuture;

/**
 * A command that is not answered yet.
 *
 * @param arrivedAtMillis monotonic time of its arrival
 * @param patienceEndsMillis monotonic time from which it may wait no longer
 */
record PendingCommand(
        Command command,
        long arrivedAtMillis,
        long patienceEndsMillis,
        String freshId,
        CompletableFuture<Response> answer) {

    /** Another command that gets the same answer. */
    PendingCommand with(Command next) {
        return new PendingCommand(next, arrivedAtMillis, patienceEndsMillis, freshId, answer);
    }

    Arrival arrival(boolean mayWait) {
        return new Arrival(command, arrivedAtMillis, freshId, mayWait);
    }

    /** Whether the sender uses the answer. Answers to internal commands are ignored. */
    boolean isAnswerRead() {
        return !(command instanceof InternalCommand || command instanceof CommitCommand.Settled);
    }

    void answer(Response response) {
        answer.complete(response);
    }

    void refuse(GroupError error, String message) {
        answer.complete(new Response.Refused(error, message));
    }
}
