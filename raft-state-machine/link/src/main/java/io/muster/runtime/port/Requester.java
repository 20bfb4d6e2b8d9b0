package io.muster.runtime.port;

/**
 * Decides the turn of an operation that must wait for its broker (ADR 30).
 *
 * @param tenant of its group
 * @param running whether the group is neither starting nor waiting for a new leader's first fence
 */
public record Requester(String tenant, boolean running) {
    public static final Requester UNKNOWN = new Requester("", false);
}
