package io.muster.quickstart;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.support.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What scripts read in {@code quickstart.json} once everything is ready.
 *
 * @param bootstrapServers all gateways, as a client's {@code bootstrap.servers}
 * @param upstream the broker's own address
 * @param secretFile what the admin commands need, see MUSTER_SECRET_FILE; null with {@code --secure}
 * @param tlsDirectory what they need with {@code --secure}, see MUSTER_TLS_DIRECTORY
 * @param pid of the quickstart itself
 */
record QuickstartFile(
        String bootstrapServers,
        String upstream,
        @Nullable String secretFile,
        @Nullable String tlsDirectory,
        long pid,
        long kafkaPid,
        List<NodeEntry> nodes) {
    private static final String NAME = "quickstart.json";

    /** One node. */
    record NodeEntry(String id, String gateway, String admin, String console, long pid) {}

    /** Writes the file in one step, so that nobody reads half of it. */
    static void write(QuickstartCluster cluster) throws IOException {
        QuickstartLayout layout = cluster.layout();
        List<NodeEntry> entries = layout.nodes().stream()
                .map(node -> new NodeEntry(
                        node.name(),
                        node.gateway(),
                        node.rpc(),
                        layout.console(node),
                        cluster.nodes().process(node).pid()))
                .toList();
        QuickstartSecurity security = layout.security();
        QuickstartFile file = new QuickstartFile(
                layout.bootstrap(),
                cluster.kafka().bootstrap(),
                security.tls() ? null : security.secretFile().toString(),
                security.tls() ? security.operatorDirectory().toString() : null,
                ProcessHandle.current().pid(),
                cluster.kafka().process().pid(),
                entries);
        byte[] json = new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(file);
        AtomicFile.write(layout.directory().resolve(NAME), json);
    }

    /** Removes what an earlier quickstart left in the directory: the file says that everything is ready. */
    static void forget(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(NAME));
    }
}
