package io.muster.gateway.message;

import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.RefusalReason;

/** A request for which Kafka closes the connection: an unknown API, an unsupported version or an unreadable body. Also one
 * that is too costly to decode. */
public final class MalformedRequestException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient RefusalCause refusalCause;

    public MalformedRequestException(String message) {
        this(RefusalReason.of(message));
    }

    public MalformedRequestException(RefusalReason reason) {
        super(reason.message());
        this.refusalCause = reason.cause();
    }

    public MalformedRequestException(String message, Throwable cause) {
        super(message, cause);
        this.refusalCause = RefusalCause.Other.NONE;
    }

    public RefusalCause refusalCause() {
        return refusalCause;
    }
}
