package io.muster.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import io.muster.server.config.ConfigFile;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands around a node's data, on one coordinator in this process. */
class BackupAndDiskCommandsTest {
    private final List<String> fatal = new CopyOnWriteArrayList<>();
    /** More than any disk has. */
    private static final String HUGE = "16777216";

    @TempDir
    private Path directory;

    private final int raftPort = TestPorts.findOne();
    private final int rpcPort = TestPorts.findOne();
    private @Nullable MusterServer server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop();
            server = null;
        }
        assertThat(fatal).as("reasons why a node could not go on").isEmpty();
    }

    @Test
    void backup_ofANodeThatRefusesNewGroups_isRestoredWholeOrNotAtAll() throws Exception {
        // Given
        Path old = config("old", "name: test, shards: 2", "refuseBelowMegabytes: " + HUGE + ", stopBelowMegabytes: 0");
        start(old);
        admin("cluster status").assertFailed(3, "MB free, and refuses new groups");
        assertThat(admin("cluster status -o json").output())
                .contains("REFUSING_NEW_GROUPS", "logBytes", "snapshotBytes");

        // When
        Path file = directory.resolve("muster.backup");
        admin("backup " + file).assertSucceeded();

        // Then
        admin("backup " + file).assertFailed(1, "exists; --force replaces it");
        admin("backup " + directory.resolve("missing/file"))
                .assertFailed(1, "was not written: no such file or directory");
        assertThat(admin("backup --force -o json " + file).output()).contains("\"checksum\"", "\"musterVersion\"");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        restore(file, old).assertFailed(1, "another Muster process uses");
        stop();
        restore(file, old).assertFailed(1, "holds a node's data");
        assertRefusalsLeaveNothing(file);

        // When
        Path fresh = config("new", "name: test, shards: 2", "");
        restore(file, fresh).assertSucceeded();
        start(fresh);

        // Then
        CommandRun again = admin("backup --force " + file);
        again.assertSucceeded();
        assertThat(again.output()).contains(" on new");
        CommandRun.of("check-config --offline %s", fresh).assertSucceeded();
        CommandRun.of("check-config --offline %s", config("new", "name: test, shards: 3", ""))
                .assertFailed(1, "was made by another configuration");
    }

    private void assertRefusalsLeaveNothing(Path file) throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));

        CommandRun.of("restore %s --check", file).assertSucceeded();
        CommandRun.of("restore %s", file).assertFailed(2, "give either --config FILE or --check");
        CommandRun.of("restore %s --check", cut).assertFailed(1, "is truncated");
        assertThat(restore(cut, config("new", "name: test, shards: 2", "")).output())
                .contains("is truncated")
                .hasLineCount(1);
        restore(file, config("new", "name: test", "")).assertFailed(1, "needs cluster.name test and cluster.shards 2");
        restore(file, config("new", "name: other, shards: 2", "")).assertFailed(1, "needs cluster.name test");
        assertThat(directory.resolve("new").toFile().list()).containsExactly("muster.lock");
    }

    @Test
    void start_belowTheLastWatermark_leavesTheCoordinatorStopped_andSaysWhy() throws Exception {
        start(config("full", "name: test", "stopBelowMegabytes: " + HUGE));

        admin("cluster status").assertFailed(3, "MB free, and its coordinator is stopped");
        admin("doctor").assertFailed(3, "MB free, and its coordinator is stopped");
        admin("doctor --skip quorum,disk").assertSucceeded();
        admin("doctor --skip disks").assertFailed(2, "names of checks");
        admin("cluster snapshot").assertFailed(1, "below disk.stopBelowMegabytes");
        assertThat(directory.resolve("full").toFile().list()).containsOnly("muster.lock", "muster.pid");
    }

    private void start(Path config) throws Exception {
        MusterServer starting = new MusterServer(
                ConfigFile.read(config), Set.of(), InstantSource.system(), (reason, cause) -> fatal.add(reason));
        starting.start();
        server = starting;
    }

    private CommandRun admin(String command) {
        return CommandRun.of(command + " --timeout 60 --admin 127.0.0.1:" + rpcPort);
    }

    private static CommandRun restore(Path file, Path config) {
        return CommandRun.of("restore %s --config %s", file, config);
    }

    private Path config(String id, String cluster, String disk) throws IOException {
        return Files.writeString(directory.resolve(id + ".yaml"), """
                cluster: {%s}
                node: {id: %s, roles: [coordinator], dataDirectory: '%s'}
                nodes: [{id: %s, raft: '127.0.0.1:%s', rpc: '127.0.0.1:%s'}]
                disk: {%s}
                """.formatted(
                        cluster, id, Files.createDirectories(directory.resolve(id)), id, raftPort, rpcPort, disk));
    }
}
