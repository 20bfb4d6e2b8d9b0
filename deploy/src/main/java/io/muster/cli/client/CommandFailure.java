package io.muster.cli.client;

/** Ends an admin command with one line and exit code 1. */
public final class CommandFailure extends RuntimeException {
    public CommandFailure(String line) {
        super(line);
    }
}
