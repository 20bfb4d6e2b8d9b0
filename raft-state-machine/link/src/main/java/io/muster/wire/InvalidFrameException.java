package io.muster.wire;

/**
 * A well-formed protobuf message that this version cannot interpret. A message of an unknown kind is refused alone; a breach of the
 * protocol's order ends the sender's stream.
 */
public final class InvalidFrameException extends RuntimeException {
    public InvalidFrameException(String message) {
        super(message);
    }
}
