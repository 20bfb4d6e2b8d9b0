package io.muster.raft.files;

import io.muster.cluster.NodeDirectory;
import io.muster.codec.value.NodeDirectoryCodec;
import io.muster.codec.value.UnknownRecordException;
import io.muster.support.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A process's copy of the directory of nodes, with which it finds the cluster at its next start. */
public final class NodesFile {
    private static final String NAME = "nodes.pb";

    private final Path file;

    public NodesFile(Path dataDirectory) {
        this.file = dataDirectory.resolve(NAME);
    }

    /**
     * Empty if the nodes were never changed.
     *
     * @throws IOException if the file is damaged or cannot be read
     */
    public Optional<NodeDirectory> read() throws IOException {
        try {
            return Files.exists(file)
                    ? Optional.of(NodeDirectoryCodec.decode(Files.readAllBytes(file)))
                            .filter(NodeDirectory::isStored)
                    : Optional.empty();
        } catch (UnknownRecordException e) {
            throw new IOException(file + " is damaged; copy it from another node", e);
        }
    }

    /** @throws UncheckedIOException if the disk fails */
    public void write(NodeDirectory nodes) {
        try {
            AtomicFile.write(file, NodeDirectoryCodec.encode(nodes).toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be written", e);
        }
    }
}
