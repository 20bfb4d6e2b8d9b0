package io.muster.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.muster.cli.CommandRun;
import io.muster.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A throwaway copy of this machine, with its own files, processes and loopback network. Nothing in it reaches the real system. */
final class Sandbox implements AutoCloseable {
    private static final String SCRIPT = "src/test/resources/packaging/sandbox.sh";
    private static final String PATH = "PATH=/usr/sbin:/usr/bin:/sbin:/bin";

    private final Process unshare;
    private final long firstPid;

    private Sandbox(Process unshare) {
        this.unshare = unshare;
        this.firstPid = unshare.children().findFirst().orElseThrow().pid();
    }

    /**
     * Opens a sandbox, or skips the test: it needs Linux, root, overlayfs and iproute2.
     *
     * @param scratch an empty directory, which stays empty
     * @param shared appears read-only as /mnt
     */
    static Sandbox open(Path scratch, Path shared) throws IOException {
        Prerequisites.require(Programs.isOnPath("unshare"), "unshare is not on PATH");
        String command = "exec unshare --mount --net --pid --fork --kill-child bash \"$@\"";
        Process unshare = new ProcessBuilder(
                        List.of("sh", "-c", command, "sh", SCRIPT, scratch.toString(), shared.toString()))
                .redirectErrorStream(true)
                .start();
        List<String> said = new ArrayList<>();
        if (unshare.inputReader(UTF_8).lines().peek(said::add).noneMatch("ready"::equals)) {
            unshare.destroyForcibly();
            Prerequisites.require(false, "no sandbox for the Debian package, which needs root and overlayfs: " + said);
        }
        return new Sandbox(unshare);
    }

    /** Runs a bash script as root, up to its first failure. */
    CommandRun attempt(String script) throws IOException, InterruptedException {
        return Programs.run(
                "nsenter", "-t", firstPid, "-m", "-n", "-p", "-r", "-w", "env", "-i", PATH, "bash", "-ec", script);
    }

    /** Runs a script that must succeed, and returns its output. */
    String run(String script) throws IOException, InterruptedException {
        CommandRun run = attempt(script);
        run.assertSucceeded();
        return run.output().strip();
    }

    /** The kernel ends all processes of the sandbox with the first. */
    @Override
    public void close() throws IOException {
        unshare.getOutputStream().close();
        unshare.onExit().join();
    }
}
