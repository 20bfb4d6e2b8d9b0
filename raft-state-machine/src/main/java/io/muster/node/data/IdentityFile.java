package io.muster.node.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.NodeDirectory;
import io.muster.support.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code identity.json} in the data directory: which node of which cluster the directory belongs to. What Raft and the stores hold
 * there is of use to no other node, and a configuration that was edited does not change it.
 */
final class IdentityFile {
    static final String NAME = "identity.json";
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private final Path directory;
    private volatile Content content;

    private IdentityFile(Path directory, Content content) {
        this.directory = directory;
        this.content = content;
    }

    /** @param raftAddresses by node id; Raft keeps the addresses of its first start */
    record Content(String nodeId, ClusterIdentity cluster, Map<String, String> raftAddresses) {
        Content {
            raftAddresses = new TreeMap<>(raftAddresses);
        }

        private static Content of(MembershipConfig config, String incarnation) {
            Map<String, String> addresses = new TreeMap<>();
            config.members().forEach(member -> addresses.put(member.id(), member.address()));
            return new Content(config.nodeId(), config.cluster().of(incarnation), addresses);
        }
    }

    /** Whether the directory holds no identity, no Raft data and no store. */
    static boolean isEmpty(Path directory) throws StartException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(path -> path.getFileName().toString())
                    .noneMatch(name -> name.equals(NAME) || name.equals("raft") || name.equals("stores"));
        } catch (IOException e) {
            throw new StartException(directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Checks the configuration against the directory, and writes the identity into a directory that has none.
     *
     * @throws StartException if the directory belongs to another node, or its cluster was founded with something else
     */
    static IdentityFile check(MembershipConfig config) throws StartException {
        return check(config, NodeDirectory.NONE);
    }

    /** Like {@link #check(MembershipConfig)}, but the listed nodes may differ once the directory of nodes is stored. */
    static IdentityFile check(MembershipConfig config, NodeDirectory nodes) throws StartException {
        IdentityFile identity = read(config, nodes);
        identity.writeIfMissing();
        return identity;
    }

    /** Checks the configuration against the directory, and writes nothing. */
    static IdentityFile read(MembershipConfig config, NodeDirectory nodes) throws StartException {
        Path file = config.dataDirectory().resolve(NAME);
        try {
            if (!Files.exists(file)) {
                return new IdentityFile(config.dataDirectory(), Content.of(config, ""));
            }
            Content stored = MAPPER.readValue(file.toFile(), Content.class);
            Optional<String> difference = difference(stored, Content.of(config, ""), nodes);
            if (difference.isPresent()) {
                throw new StartException(
                        "the data in " + config.dataDirectory() + " was made by another configuration: there, "
                                + difference.get()
                                + ". Restore the file; nodes and addresses are changed with 'muster nodes', and the number of shards with 'muster restore'");
            }
            return new IdentityFile(config.dataDirectory(), stored);
        } catch (JsonProcessingException e) {
            throw new StartException(
                    file + " is not readable as an identity: restore it, or start with an empty"
                            + " directory if the other nodes are well",
                    e);
        } catch (IOException e) {
            throw new StartException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Also records the data format. Must succeed before anything else of the node is stored. */
    void writeIfMissing() throws StartException {
        DataFormat.record(directory);
        Path file = directory.resolve(NAME);
        try {
            if (!Files.exists(file)) {
                write(content);
            }
        } catch (IOException e) {
            throw new StartException(file + " cannot be written: " + e.getMessage(), e);
        }
    }

    private static Optional<String> difference(Content stored, Content configured, NodeDirectory nodes) {
        if (!stored.nodeId().equals(configured.nodeId())) {
            return Optional.of("node.id is " + stored.nodeId() + " and not " + configured.nodeId());
        }
        Optional<String> cluster =
                stored.cluster().differenceTo(configured.cluster().under(nodes));
        if (cluster.isPresent() || nodes.isStored()) {
            return cluster;
        }
        return stored.raftAddresses().entrySet().stream()
                .filter(entry ->
                        !entry.getValue().equals(configured.raftAddresses().get(entry.getKey())))
                .map(entry -> "nodes[" + entry.getKey() + "].raft is " + entry.getValue() + " and not "
                        + configured.raftAddresses().get(entry.getKey()))
                .findFirst();
    }

    /** What the directory's cluster was founded with, as far as is known. */
    ClusterIdentity cluster() {
        return content.cluster();
    }

    /** Writes the cluster's incarnation once the node knows it, unless the file has one. */
    void saveIncarnation(String incarnation) throws IOException {
        if (content.cluster().incarnation().isEmpty() && !incarnation.isEmpty()) {
            write(new Content(content.nodeId(), content.cluster().of(incarnation), content.raftAddresses()));
        }
    }

    /** Gives the directory the identity of a recovered cluster. */
    void renew(MembershipConfig config, String incarnation) throws IOException {
        write(Content.of(config, incarnation));
    }

    private void write(Content next) throws IOException {
        AtomicFile.write(directory.resolve(NAME), MAPPER.writeValueAsBytes(next));
        content = next;
    }
}
