package io.muster.core.value.assignment;

import org.jspecify.annotations.Nullable;

/** Carries an {@link AssignorFailure} out of a target's computation. */
public final class AssignorException extends RuntimeException {
    private final AssignorFailure.Reason reason;
    private final String detail;

    /** @param detail as in {@link AssignorFailure} */
    public AssignorException(AssignorFailure.Reason reason, String detail) {
        this(reason, detail, null);
    }

    public AssignorException(AssignorFailure.Reason reason, String detail, @Nullable Throwable cause) {
        super(detail, cause);
        this.reason = reason;
        this.detail = detail;
    }

    /** For a group that has chosen an assignor which only other nodes have, or none any more. */
    public static AssignorException notLoaded() {
        return new AssignorException(
                AssignorFailure.Reason.NOT_LOADED, "is not loaded on the node that leads the group");
    }

    public AssignorFailure failure() {
        return new AssignorFailure(reason, detail);
    }
}
