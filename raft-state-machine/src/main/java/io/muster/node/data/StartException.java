package io.muster.node.data;

import org.jspecify.annotations.Nullable;

/** The process cannot start; the message is one line for the operator. */
public final class StartException extends Exception {
    public StartException(String message) {
        super(message);
    }

    public StartException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
