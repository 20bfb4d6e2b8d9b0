package io.muster.wire;

/** A well-formed protobuf message that this version cannot interpret. It ends the sender's stream. */
public final class InvalidFrameException extends RuntimeException {
    public InvalidFrameException(String message) {
        super(message);
    }
}
