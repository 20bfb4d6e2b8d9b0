package io.muster.quickstart;

/** The quickstart cannot go on; the message is for people. */
final class QuickstartException extends Exception {

    QuickstartException(String message) {
        super(message);
    }

    QuickstartException(String message, Throwable cause) {
        super(message, cause);
    }
}
