package io.muster.core.message;

/**
 * A command in a group's mailbox.
 *
 * @param arrivedAtMillis the leader's monotonic milliseconds
 * @param freshId a random id (22 characters, URL-safe) for the member of a heartbeat that names none; else empty
 * @param mayWait whether the decision may defer it until something it needs is known; false after its deadline
 */
public record Arrival(Command command, long arrivedAtMillis, String freshId, boolean mayWait) {
    public Arrival withCommand(Command next) {
        return new Arrival(next, arrivedAtMillis, freshId, mayWait);
    }
}
