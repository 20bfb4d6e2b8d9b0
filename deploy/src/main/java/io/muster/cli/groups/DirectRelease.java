package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.CommandFailure;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.release.ClaimRemover;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.MusterConfig.Upstream;
import io.muster.server.config.UpstreamSettings;
import io.muster.server.config.yaml.InvalidConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code groups release} at the brokers, for when no node is left. */
final class DirectRelease {
    @Option(
            names = "--bootstrap-server",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Without a node: the brokers, not Muster's gateways. Replaces upstream.bootstrapServers.")
    private List<String> bootstrapServers = List.of();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Without a node: the cluster.name whose claims are removed.")
    private @Nullable String cluster;

    @Option(
            names = "--command-config",
            paramLabel = "PROPERTIES",
            description = "Without a node: a file of Kafka client properties. Replaces upstream.properties.")
    private @Nullable Path properties;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Without a node: a node's configuration, for cluster.name and the section upstream.")
    private @Nullable Path file;

    @Option(names = "--execute", description = "Without a node: releases the groups, instead of listing them.")
    private boolean execute;

    boolean isAsked() {
        return hasBrokers() || cluster != null || execute;
    }

    private boolean hasBrokers() {
        return !bootstrapServers.isEmpty() || properties != null || file != null;
    }

    /** @param groupId null for all groups */
    int run(AdminOptions options, @Nullable String groupId, boolean wait) {
        if (!hasBrokers()) {
            throw options.usageError("--cluster and --execute need --bootstrap-server or --config;"
                    + " through a node, a release has no dry run");
        }
        if (wait) {
            throw options.usageError("--wait needs a node, because the brokers do not know Muster's members");
        }
        if (cluster == null && file == null) {
            throw options.usageError("say whose claims to remove: --cluster NAME, or --config with a node's file");
        }
        if (cluster != null && !ConfigFile.isName(cluster)) {
            throw options.usageError("--cluster " + ConfigFile.NAME_RULE);
        }
        return options.withoutNode(timeout -> release(groupId, timeout));
    }

    private Output release(@Nullable String groupId, Duration timeout) {
        try {
            Upstream upstream = UpstreamSettings.read(file, bootstrapServers, properties);
            String name = cluster != null ? cluster : UpstreamSettings.clusterName(Objects.requireNonNull(file));
            UpstreamConfig config = new UpstreamConfig(upstream.bootstrapServers(), name, upstream.properties());
            DirectReleaseOutput output = new DirectReleaseOutput(name, execute);
            try (ClaimRemover remover = new ClaimRemover(config, timeout)) {
                return groupId == null ? releaseAll(remover, output) : releaseOne(remover, groupId, output);
            }
        } catch (InvalidConfigException | UpstreamException e) {
            String message = String.valueOf(e.getMessage());
            throw new CommandFailure(
                    file == null || properties != null
                            ? message.replace("upstream.properties", "--command-config")
                            : message);
        }
    }

    private Output releaseAll(ClaimRemover remover, DirectReleaseOutput output) throws UpstreamException {
        ClaimRemover.Listing listing = remover.list();
        List<String> notListed = new ArrayList<>(listing.failures());
        // A node's principal sees every group that it could claim, unless it has lost its ACLs.
        boolean isNodesPrincipal = file != null && properties == null;
        if (!listing.mayListAll() && (!isNodesPrincipal || listing.groupIds().isEmpty())) {
            notListed.add("The principal may not DESCRIBE the cluster, so the brokers hide the groups"
                    + " that it may not describe.");
        }
        return output.of(remover.release(listing.candidates(), execute), notListed);
    }

    private Output releaseOne(ClaimRemover remover, String groupId, DirectReleaseOutput output)
            throws UpstreamException {
        ClaimRemover.Report report = remover.release(List.of(groupId), execute);
        if (report.failed().containsKey(groupId)) {
            throw new CommandFailure(
                    "group " + groupId + " is not released. " + report.failed().get(groupId));
        }
        if (report.foreign().containsKey(groupId)) {
            throw new CommandFailure("group " + groupId + " is claimed by the cluster "
                    + report.foreign().get(groupId) + ", not by " + output.cluster());
        }
        if (report.released().isEmpty() && !remover.list().groupIds().contains(groupId)) {
            throw new CommandFailure("the brokers list no group " + groupId);
        }
        return output.of(report, List.of());
    }
}
