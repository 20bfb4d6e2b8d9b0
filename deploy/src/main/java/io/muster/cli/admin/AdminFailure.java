package io.muster.cli.admin;

/** Ends an admin command with one line and exit code 1. */
final class AdminFailure extends RuntimeException {
    AdminFailure(String line) {
        super(line);
    }
}
