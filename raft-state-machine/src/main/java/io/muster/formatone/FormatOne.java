package io.muster.formatone;

import io.muster.cluster.ClusterIdentity;
import io.muster.raft.files.StoppedShard;
import io.muster.support.AtomicFile;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data of format 1 in one data directory, if there is any.
 *
 * <p>A migration builds the new files beside the old ones, and then swaps them by renames. Until the old {@code raft} has moved, an
 * interrupted migration starts over, because the old release may have run again. From then on it is completed.
 */
public final class FormatOne {
    private static final Logger LOG = LoggerFactory.getLogger(FormatOne.class);
    private static final String RAFT = "raft";
    private static final String STORES = "stores";

    private final Path directory;
    private final ClusterIdentity cluster;

    /** Receives the old files, and is set aside in the end. */
    private final Path work;

    private final Path built;
    private final Progress progress;

    /** Is called wherever a migration can be interrupted, which lets a test do so. */
    interface Progress {
        void reached() throws IOException;
    }

    /** @param cluster as the configuration describes it */
    public FormatOne(Path directory, ClusterIdentity cluster) {
        this(directory, cluster, () -> {});
    }

    FormatOne(Path directory, ClusterIdentity cluster, Progress progress) {
        this.directory = directory;
        this.cluster = cluster;
        this.work = directory.resolve("migration-in-progress");
        this.built = work.resolve("new");
        this.progress = progress;
    }

    /**
     * Whether the directory has to be migrated. Writes nothing.
     *
     * @param marks the names of those files in the directory that only format 2 has
     * @param checked whether this release has run on the directory, so that its stores need not be read
     * @throws IOException if it holds format 1 that cannot be migrated; the message is one line with the remedy
     */
    public boolean isPresent(List<String> marks, boolean checked) throws IOException {
        if (isSwapping()) {
            requireUndisturbedSwap();
            return true;
        }
        List<StoppedShard> shards = StoppedShard.allIn(directory);
        if (!marks.isEmpty()) {
            requireNone(shards, marks, checked);
            return false;
        }
        for (StoppedShard shard : shards) {
            if (shard.hasEntry(FormatOneTranslator::isOld) || shard.hasStore(FormatOneTranslator::isOld)) {
                requireConfiguredCluster(shards);
                return true;
            }
        }
        return false;
    }

    /** A relative link leads nowhere once it has moved. */
    private boolean isSwapping() {
        return Files.exists(work.resolve(RAFT), LinkOption.NOFOLLOW_LINKS);
    }

    private void requireUndisturbedSwap() throws IOException {
        if (Files.exists(built.resolve(RAFT)) && Files.exists(directory.resolve(RAFT))) {
            throw new IOException(
                    "an older release was started while its migration was interrupted. If the other nodes are"
                            + " migrated, empty the directory; otherwise move raft and stores back from " + work);
        }
    }

    private static void requireNone(List<StoppedShard> shards, List<String> marks, boolean checked) throws IOException {
        for (StoppedShard shard : shards) {
            if (shard.lastEntry().filter(FormatOneTranslator::isOld).isPresent()
                    || (!checked && shard.hasStore(FormatOneTranslator::hasOldKeys))) {
                throw new IOException(
                        "it mixes formats 1 and 2. If you have put the files of format 1 back, delete "
                                + String.join(" and ", marks)
                                + ". If a release of format 2 has run on them, put back a copy from before, or empty the directory");
            }
        }
    }

    /** Format 1 has no file with the cluster's identity, and a migration would make a wrong one last. */
    private void requireConfiguredCluster(List<StoppedShard> found) throws IOException {
        List<StoppedShard> configured = StoppedShard.of(directory, cluster);
        if (found.size() != configured.size() || !configured.stream().allMatch(StoppedShard::exists)) {
            throw new IOException("its %d shard(s) of format 1 are not those of cluster.name %s and cluster.shards %d."
                            .formatted(found.size(), cluster.clusterName(), cluster.shards())
                    + " Restore the configuration, or empty the directory if the other nodes are well");
        }
        List<String> voters = configured.get(0).voters();
        if (!voters.isEmpty() && !voters.equals(cluster.nodeIds())) {
            throw new IOException("its data of format 1 belongs to the nodes " + voters + ", not " + cluster.nodeIds()
                    + ". Restore the configuration");
        }
    }

    /**
     * Migrates a directory in which format 1 {@link #isPresent}. The caller holds the directory's lock.
     *
     * @throws IOException if the data is damaged or the disk fails; the old files are kept, and the migration can be repeated
     */
    public void migrate() throws IOException {
        if (!isSwapping()) {
            LOG.atInfo().addKeyValue("directory", directory).log("the data is in format 1 and is migrated to format 2");
            buildOrCleanUp();
        }
        for (String name : List.of(RAFT, STORES)) {
            if (Files.exists(built.resolve(name))) {
                move(directory.resolve(name), work.resolve(name));
            }
        }
        move(built.resolve(STORES), directory.resolve(STORES));
        move(built.resolve(RAFT), directory.resolve(RAFT));
        Files.deleteIfExists(built);
        Path kept = unusedName(Files.createDirectories(directory.resolve("set-aside")));
        move(work, kept);
        LOG.atInfo()
                .addKeyValue("oldFiles", kept)
                .log("the data was migrated to format 2; delete the old files once you will not go back");
    }

    /** A full disk gets its room back. */
    private void buildOrCleanUp() throws IOException {
        try {
            build();
        } catch (IOException | RuntimeException e) {
            FileTrees.delete(work);
            throw e;
        }
    }

    private void build() throws IOException {
        FileTrees.delete(work);
        Files.createDirectories(built.resolve(STORES));
        List<StoppedShard> shards = StoppedShard.of(directory, cluster);
        for (int shard = 0; shard < shards.size(); shard++) {
            progress.reached();
            StoppedShard.Copied copied = shards.get(shard).copyTo(built, new FormatOneTranslator());
            LOG.atInfo()
                    .addKeyValue("shard", shard)
                    .addKeyValue("storeIndex", copied.storeIndex())
                    .addKeyValue("logEntries", copied.logEntries())
                    .log("a shard was translated");
        }
        progress.reached();
        FileTrees.force(work);
    }

    /** Does nothing if an earlier attempt has made the move. */
    private void move(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            progress.reached();
            AtomicFile.move(from, to);
        }
    }

    private static Path unusedName(Path parent) {
        Path name = parent.resolve("format-1");
        for (int number = 2; Files.exists(name); number++) {
            name = parent.resolve("format-1-" + number);
        }
        return name;
    }
}
