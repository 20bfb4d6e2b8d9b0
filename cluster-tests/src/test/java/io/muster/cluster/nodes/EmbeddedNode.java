package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.node.data.StartException;
import io.muster.server.MusterServer;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.yaml.InvalidConfigException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node in the tests' JVM, where its classes are loaded and compiled already. It logs with the test. */
public final class EmbeddedNode implements AutoCloseable {
    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private final MusterServer server;

    private EmbeddedNode(Path config, InstantSource wallClock) throws InvalidConfigException {
        this.server =
                new MusterServer(ConfigFile.read(config), Set.of(), wallClock, (reason, cause) -> fatal.add(reason));
    }

    /** Returns when it takes connections. */
    public static EmbeddedNode start(Path config, InstantSource wallClock) {
        try {
            EmbeddedNode node = new EmbeddedNode(config, wallClock);
            node.server.start();
            return node;
        } catch (InvalidConfigException | StartException e) {
            throw new IllegalStateException("the node of " + config + " does not start", e);
        }
    }

    /** It is alone, or the other nodes stop too. Fails the test if a process would have exited. */
    @Override
    public void close() {
        server.stopWithoutHandOver();
        assertThat(fatal).as("reasons why the node could not go on").isEmpty();
    }
}
