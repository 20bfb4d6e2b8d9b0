package io.muster.cli.cluster;

import io.muster.cli.client.OutputOptions;
import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.direct.LayoutPlan;
import io.muster.gateway.direct.ListenerProtocols;
import io.muster.server.config.UpstreamSettings;
import io.muster.server.config.yaml.InvalidConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code check-broker} for direct records. */
final class LayoutOptions {
    @Option(
            names = "--direct-listener",
            paramLabel = "NAME://HOST:PORTS",
            description =
                    "Also checks the layout for direct records, and prints the steps to it. Replaces gateway.directListener.")
    private @Nullable String listener;

    @Option(
            names = "--coordinator-brokers",
            split = ",",
            paramLabel = "ID",
            description =
                    "The brokers that are to hold the offsets in that layout. Default: those that advertise Muster.")
    private List<Integer> coordinators = List.of();

    @Option(
            names = "--listener-port",
            defaultValue = "9094",
            paramLabel = "PORT",
            description = "A free port for the direct listener, at brokers that lack it. Default: ${DEFAULT-VALUE}")
    private int port;

    /** Without a node's file, clients are taken to speak to the gateways as Muster does to the brokers. */
    Optional<LayoutPlan.Goal> goal(@Nullable Path file, UpstreamConfig upstream, OutputOptions output)
            throws InvalidConfigException {
        if (port < 1 || port > GatewayLocation.HIGHEST_PORT) {
            throw output.usageError("--listener-port must be between 1 and 65535.");
        }
        Optional<DirectListener> direct =
                listener == null && file != null ? UpstreamSettings.directListener(file) : given(output);
        if (direct.isEmpty() && !coordinators.isEmpty()) {
            throw output.usageError(
                    "--coordinator-brokers needs --direct-listener, or a file with gateway.directListener.");
        }
        if (direct.isEmpty()) {
            return Optional.empty();
        }
        ListenerProtocols protocols = file == null
                ? ListenerProtocols.of(upstream, upstream.usesTls())
                : UpstreamSettings.listenerProtocols(file, upstream);
        return Optional.of(new LayoutPlan.Goal(direct.get(), protocols, new TreeSet<>(coordinators), port));
    }

    private Optional<DirectListener> given(OutputOptions output) {
        try {
            return Optional.ofNullable(listener).map(DirectListener::parse);
        } catch (IllegalArgumentException e) {
            throw output.usageError("--direct-listener " + e.getMessage() + ".");
        }
    }
}
