package io.muster.cli.quickstart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Class data sharing archives that halve the start-up time of the quickstart's processes. The first quickstart writes them;
 * {@code bin/muster} activates them and deletes stale ones.
 *
 * @param prefix path and beginning of the names of all archives; empty if there are none
 */
record ClassArchives(String prefix) {
    /** The archives that {@code bin/muster} found. */
    static ClassArchives ofThisRun() {
        return new ClassArchives(System.getProperty("muster.archives", ""));
    }

    /**
     * The options with which a child uses its archive.
     *
     * @param kind of process; processes of one kind load the same classes
     */
    List<String> use(String kind) {
        return !prefix.isEmpty() && Files.exists(archive(kind))
                ? List.of("-XX:SharedArchiveFile=" + archive(kind))
                : List.of();
    }

    /** As {@link #use}; if there is no archive yet, the child writes one when it ends. At most one child of a kind may. */
    List<String> useOrWrite(String kind) {
        if (prefix.isEmpty() || Files.exists(archive(kind))) {
            return use(kind);
        }
        String unfinished = archive(kind) + "." + ProcessHandle.current().pid() + ".new";
        return List.of("-XX:ArchiveClassesAtExit=" + unfinished, "-Xlog:disable");
    }

    private Path archive(String kind) {
        return Path.of(prefix + "-" + kind + ".jsa");
    }
}
