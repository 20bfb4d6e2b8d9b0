package io.muster.gateway.broker;

import java.util.concurrent.CompletionException;

/** The upstream cluster could not be asked, or did not answer in time; whether it did what was asked is unknown. */
public final class UpstreamException extends Exception {
    private static final long serialVersionUID = 1L;

    public UpstreamException(String message) {
        super(message);
    }

    UpstreamException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The failure of a future, without the wrapper that dependent futures add. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
