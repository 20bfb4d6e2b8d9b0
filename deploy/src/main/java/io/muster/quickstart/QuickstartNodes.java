package io.muster.quickstart;

import io.muster.quickstart.QuickstartLayout.NodeLayout;
import io.muster.server.FreePorts;
import io.muster.server.NodeMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The three Muster nodes of the quickstart, each a process of its own with a gateway. */
final class QuickstartNodes implements AutoCloseable {
    /** A killed node writes no class archive, and the demo kills one. */
    private static final int ARCHIVE_WRITERS = 2;

    private final QuickstartLayout layout;
    private final QuickstartOptions options;
    private final List<ChildJvm> processes = new ArrayList<>();

    private QuickstartNodes(QuickstartLayout layout, QuickstartOptions options) {
        this.layout = layout;
        this.options = options;
    }

    /** Starts all nodes; returns before they are ready. */
    static QuickstartNodes start(QuickstartLayout layout, String upstream, QuickstartOptions options)
            throws IOException {
        QuickstartNodes nodes = new QuickstartNodes(layout, options);
        for (NodeLayout node : layout.nodes()) {
            Files.createDirectories(node.directory());
            Files.writeString(configFile(node), QuickstartNodeConfig.of(layout, node, upstream, options));
            nodes.processes.add(nodes.launch(node));
        }
        return nodes;
    }

    private static Path configFile(NodeLayout node) {
        return node.directory().resolve("muster.yaml");
    }

    private ChildJvm launch(NodeLayout node) throws IOException {
        ClassArchives archives = ClassArchives.ofThisRun();
        List<String> jvmOptions = new ArrayList<>(List.of("-Xmx256m"));
        jvmOptions.addAll(ChildJvm.QUICK_START);
        jvmOptions.addAll(node.id() <= ARCHIVE_WRITERS ? archives.useOrWrite("node", node.id()) : archives.use("node"));
        return ChildJvm.start(
                node.name(),
                node.directory().resolve("muster.log"),
                jvmOptions,
                List.of(NodeMain.class.getName(), configFile(node).toString()),
                options.keepsData());
    }

    /** Starts the nodes that have ended again, and says which; returns before they are ready. */
    void restartEnded(PrintWriter out) throws IOException {
        for (NodeLayout node : layout.nodes()) {
            if (!process(node).isAlive()) {
                out.println("Starting " + node.name() + " again ...");
                processes.set(node.id() - 1, launch(node));
            }
        }
    }

    /** Waits until every gateway accepts connections. */
    void awaitReady(Waiter waiter) throws QuickstartException, InterruptedException {
        for (NodeLayout node : layout.nodes()) {
            waiter.until(node.name() + " to start; see " + node.directory().resolve("muster.log"), () -> {
                ensureAlive();
                return FreePorts.accepts(node.brokerPort());
            });
        }
    }

    private void ensureAlive() throws QuickstartException {
        for (ChildJvm process : processes) {
            process.ensureAlive();
        }
    }

    ChildJvm process(NodeLayout node) {
        return processes.get(node.id() - 1);
    }

    /** How many nodes run; people are invited to kill some. */
    long aliveCount() {
        return processes.stream().filter(ChildJvm::isAlive).count();
    }

    /** Ends all at once, then waits for each. */
    @Override
    public void close() {
        processes.forEach(ChildJvm::terminate);
        processes.forEach(ChildJvm::close);
    }
}
