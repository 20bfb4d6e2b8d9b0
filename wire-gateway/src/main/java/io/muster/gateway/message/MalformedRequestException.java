package io.muster.gateway.message;

/** A request for which Kafka closes the connection: an unknown API, an unsupported version or an unreadable body. Also one
 * that is too costly to decode. */
public final class MalformedRequestException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedRequestException(String message) {
        super(message);
    }

    public MalformedRequestException(String message, Throwable cause) {
        super(message, cause);
    }
}
