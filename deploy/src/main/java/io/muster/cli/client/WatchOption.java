package io.muster.cli.client;

import picocli.CommandLine.Option;

/** The option {@code --watch}. */
public final class WatchOption {
    @Option(
            names = {"-w", "--watch"},
            description = "Prints again after each change, until Ctrl-C. With -o json: one line each time.")
    private boolean on;

    public boolean isOn() {
        return on;
    }
}
