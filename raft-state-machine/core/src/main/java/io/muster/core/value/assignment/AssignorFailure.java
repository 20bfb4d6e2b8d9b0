package io.muster.core.value.assignment;

/**
 * Why a custom assignor gave no target.
 *
 * @param detail continues a sentence that begins with the assignor's name; one line, without a full stop
 */
public record AssignorFailure(Reason reason, String detail) {
    /** The label of the metric. */
    public enum Reason {
        EXCEPTION,
        TIMEOUT,
        INVALID_RESULT,
        NOT_LOADED
    }
}
