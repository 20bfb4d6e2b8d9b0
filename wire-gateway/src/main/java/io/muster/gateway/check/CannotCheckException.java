package io.muster.gateway.check;

/** No check could run. The message says why, for the operator. */
public final class CannotCheckException extends Exception {
    private static final long serialVersionUID = 1L;

    CannotCheckException(String message) {
        super(message);
    }
}
