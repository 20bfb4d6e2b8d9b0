package io.muster.cli.client;

/** Ends an admin command with one line and exit code 1. */
public final class AdminFailure extends RuntimeException {
    public AdminFailure(String line) {
        super(line);
    }
}
