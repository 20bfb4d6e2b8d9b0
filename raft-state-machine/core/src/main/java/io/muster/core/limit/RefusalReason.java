package io.muster.core.limit;

/** A cause for programs, and a message for people. */
public record RefusalReason(RefusalCause cause, String message) {
    public static RefusalReason of(String message) {
        return new RefusalReason(RefusalCause.Other.NONE, message);
    }
}
