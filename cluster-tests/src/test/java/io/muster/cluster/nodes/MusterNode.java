package io.muster.cluster.nodes;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.Benchmark;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.rpc.client.SecretClientInterceptor;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.rpc.transport.RpcCredentials;
import io.muster.security.ClusterCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;

/** One {@code muster server} process, which can be paused, killed, wiped and started again; or a node in the tests' JVM, which cannot. */
public final class MusterNode implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final int ANSWER_SECONDS = 10;

    private final MusterLayout layout;
    private final MusterLayout.Place place;
    private final ClusterCredentials credentials;
    private final ManagedChannel channel;
    private volatile boolean hasSecret = true;
    private @Nullable ChildProcess process;
    private @Nullable EmbeddedNode embedded;
    private UnaryOperator<String> configEdit = UnaryOperator.identity();
    private @Nullable PreviousRelease release;

    MusterNode(MusterLayout layout, MusterLayout.Place place) {
        this.layout = layout;
        this.place = place;
        this.credentials = layout.operatorCredentials();
        this.channel = Grpc.newChannelBuilder("dns:///" + place.rpc(), RpcCredentials.ofClient(credentials))
                .build();
    }

    public String id() {
        return place.id();
    }

    String clusterName() {
        return layout.name();
    }

    /** The address of its machine. */
    public String host() {
        return place.host().address();
    }

    /** {@code host:port} that the admin commands take. */
    public String adminAddress() {
        return place.rpc();
    }

    /** {@code host:port} of its Raft server. */
    public String raftAddress() {
        return place.raft();
    }

    /** Where it serves gateways and admin commands. */
    public int rpcPort() {
        return place.rpcPort();
    }

    /** The gateway's port of broker 0; broker n has this plus n. */
    public int gatewayPort() {
        return place.gatewayPort();
    }

    /** The admin service of this node, with ten seconds to answer. It must prove the secret, if its file has one. */
    public AdminServiceBlockingStub admin() {
        return AdminServiceGrpc.newBlockingStub(channel)
                .withInterceptors(new SecretClientInterceptor(hasSecret ? credentials : null))
                .withWaitForReady()
                .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    /** Changes the file that each later launch writes. */
    public void editConfig(UnaryOperator<String> edit) {
        configEdit = edit;
    }

    /** Changes that file further. */
    public void addConfigEdit(UnaryOperator<String> edit) {
        UnaryOperator<String> earlier = configEdit;
        configEdit = text -> edit.apply(earlier.apply(text));
    }

    /** Its configuration file, once it has been launched. */
    public Path configFile() {
        return place.config();
    }

    public Path dataDirectory() {
        return place.data();
    }

    /** The options with which an admin command asks this node as an operator. */
    public List<String> adminOptions() {
        return List.of("--admin=" + adminAddress(), layout.operatorOption());
    }

    /** Runs an admin command at this node; the arguments are separated by blanks. */
    public AdminRun run(String command) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(adminOptions());
        arguments.add("--connect-timeout=" + ANSWER_SECONDS);
        return AdminRun.of(arguments);
    }

    /** Runs {@code muster check-config} on the file that it was launched with. */
    public AdminRun checkConfig() {
        return AdminRun.of(List.of("check-config", place.config().toString()));
    }

    /** From its next launch on, it runs this release. */
    public void install(PreviousRelease previous) {
        release = previous;
    }

    /** From its next launch on, it runs the code under test, as it does by default. */
    public void installThisBuild() {
        release = null;
    }

    /** Starts the process with whatever its directory holds; {@link #awaitReady()} waits for it. */
    public void launch() {
        writeConfig();
        process = Benchmark.isOn()
                ? ChildProcess.startScript(
                        id(),
                        place.log(),
                        List.of(
                                release == null ? Benchmark.launcher() : release.launcher(),
                                "server",
                                "--config",
                                place.config().toString()))
                : startQuickly();
    }

    /** Starts it in this JVM, and returns when it takes connections. */
    void startEmbedded() {
        writeConfig();
        embedded = EmbeddedNode.start(place.config(), InstantSource.system());
    }

    /** Stops it in this JVM, and keeps its data. */
    void stopEmbedded() {
        if (embedded != null) {
            embedded.close();
            embedded = null;
        }
    }

    private void writeConfig() {
        try {
            Files.createDirectories(place.data());
            layout.writeSecret();
            String config = configEdit.apply(layout.config(place));
            hasSecret = config.contains("secretFile:");
            Files.writeString(place.config(), config);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ChildProcess startQuickly() {
        return ChildProcess.start(
                place.host().surroundings(),
                id(),
                place.log(),
                List.of("-ea", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                release == null ? System.getProperty("java.class.path") : release.classPath(),
                List.of(
                        "io.muster.cli.Main",
                        "server",
                        "--config",
                        place.config().toString()));
    }

    /** Waits until the node takes connections. It may still lack a quorum or a broker, which many tests take away. */
    public void awaitReady() {
        process().awaitLine(release == null ? "Muster has started" : "Muster is ready", START_LIMIT);
        if (Benchmark.isOn()) {
            process().awaitLine("the warm-up is done", START_LIMIT);
        }
    }

    /** Waits until it gives its status. A failure quotes its log, which does not outlast a run on a build machine. */
    void awaitAnswer() {
        try {
            awaitCoordinating(true);
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            throw new IllegalStateException(id() + " gives no status, and has said:\n" + said(), e);
        }
    }

    /** Whether its coordinator runs, and is not stopped by a full disk. The process must be alive. */
    public boolean isCoordinating() {
        try {
            return admin().nodeStatus(NodeStatusRequest.getDefaultInstance()).getReachable();
        } catch (StatusRuntimeException e) {
            if (ErrorDetails.reasonOf(e).equals(ErrorDetails.NODE_STARTING)) {
                return false;
            }
            throw e;
        }
    }

    /** Waits until its coordinator runs, or until it does not. Fails if the process ends. */
    public void awaitCoordinating(boolean expected) {
        Awaitility.await(id() + (expected ? " coordinates" : " does not coordinate"))
                .atMost(START_LIMIT)
                .failFast(id() + " ended by itself", () -> !isAlive())
                .ignoreException(StatusRuntimeException.class)
                .until(() -> isCoordinating() == expected);
    }

    /** The resident memory of its process, in bytes. Needs Linux. */
    public long residentBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process().pid()), "status")).stream()
                .filter(line -> line.startsWith("VmRSS"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    public boolean isAlive() {
        return process().isAlive();
    }

    /** Waits until it has ended by itself; returns its exit code. */
    public int awaitExit(Duration limit) {
        return process().awaitExit(limit);
    }

    /** What it has said since it was launched. */
    public String said() {
        try {
            return Files.readString(place.log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** See {@link ChildProcess#shareClasses}. */
    public void shareClasses() {
        process().shareClasses();
    }

    /** SIGSTOP. */
    public void pause() {
        process().pause();
    }

    /** SIGCONT. */
    public void resume() {
        process().resume();
    }

    /** SIGKILL; its log is rotated. */
    public void kill() {
        process().kill();
        rotateLog();
    }

    /** SIGTERM; waits for the node's end, and rotates its log. */
    public void stop() {
        process().stop();
        rotateLog();
    }

    private void rotateLog() {
        try {
            Files.move(
                    place.log(),
                    place.log().resolveSibling(id() + "-until-" + process().pid() + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes all that a killed node kept. */
    public void wipe() {
        if (process().isAlive()) {
            throw new IllegalStateException(id() + " runs");
        }
        place.deleteData();
    }

    /** Starts a killed node again and waits until it is ready. */
    public void restart() {
        launch();
        awaitReady();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        if (process != null) {
            process.close();
        }
        stopEmbedded();
        place.deleteData();
    }

    private ChildProcess process() {
        if (process == null) {
            throw new IllegalStateException(id() + " has no process of its own");
        }
        return process;
    }
}
