package io.muster.quickstart;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Class data sharing archives that halve the start-up time of the quickstart's processes. The first run with {@code --once} writes them;
 * {@code bin/muster} activates them and deletes stale ones.
 *
 * @param prefix path and beginning of the names of all archives; empty if there are none
 * @param writes whether missing archives are written, which delays the exit
 */
record ClassArchives(String prefix, boolean writes) {
    private static final String WRITE_OPTION = "-XX:ArchiveClassesAtExit=";

    /** The archives that {@code bin/muster} found. */
    static ClassArchives ofThisRun() {
        return new ClassArchives(
                System.getProperty("muster.archives", ""), Boolean.getBoolean("muster.archives.write"));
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

    /**
     * As {@link #use}; if there is no archive yet and this run writes them, the child does so when it stops cleanly.
     *
     * @param child distinguishes the files of children of one kind
     */
    List<String> useOrWrite(String kind, int child) {
        if (!writes || prefix.isEmpty() || Files.exists(archive(kind))) {
            return use(kind);
        }
        String unfinished =
                archive(kind) + "." + child + "." + ProcessHandle.current().pid() + ".new";
        return List.of(WRITE_OPTION + unfinished, "-Xlog:disable");
    }

    /** Whether a child with these options writes an archive. */
    static boolean isWrittenWith(List<String> jvmOptions) {
        return jvmOptions.stream().anyMatch(option -> option.startsWith(WRITE_OPTION));
    }

    private Path archive(String kind) {
        return Path.of(prefix + "-" + kind + ".jsa");
    }
}
