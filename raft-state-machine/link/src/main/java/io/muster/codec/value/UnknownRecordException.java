package io.muster.codec.value;

/** Bytes that this version cannot read: a kind of record that a newer one wrote, or damage. The node must stop. */
public class UnknownRecordException extends RuntimeException {

    public UnknownRecordException(String message) {
        super(message);
    }

    public UnknownRecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
