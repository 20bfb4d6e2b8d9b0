package io.muster.raft.join;

import io.muster.raft.files.LogDamage;
import io.muster.raft.files.RaftLogFiles;
import io.muster.raft.files.ShardDirectories;
import io.muster.raft.files.StoreCheck;
import io.muster.raft.files.StoreCheck.Finding;
import io.muster.raft.files.StoreFactory;
import io.muster.raft.peer.PeerState;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether shards can be opened as they lie on the disk, and gets what is missing with the help of the other members. */
public final class ShardRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ShardRecovery.class);

    private final StoreFactory stores;
    private final ShardJoiner joiner;
    /** The last entries of the logs whose term and vote are lost, by shard; until they are found. */
    private final Map<UUID, TermIndex> lostVotes = new ConcurrentHashMap<>();

    public ShardRecovery(StoreFactory stores, ShardJoiner joiner) {
        this.stores = stores;
        this.joiner = joiner;
    }

    /** Whether a shard can be opened as it is on the disk. Unusable files are quarantined. */
    public boolean isComplete(int shard, ShardDirectories directories) throws IOException {
        StoreCheck check = new StoreCheck(directories, stores);
        Finding found = check.find();
        if (found.tornTail().isPresent() && found.condition() != StoreCheck.Condition.LOST) {
            cutOff(shard, found.tornTail().get());
        }
        if (found.condition() != StoreCheck.Condition.LOST) {
            new RaftLogFiles(directories.log()).finishTruncations();
        }
        return switch (found.condition()) {
            case NOTHING -> false;
            case COMPLETE -> true;
            case VOTE_LOST -> {
                lostVotes.put(directories.group(), check.lastKnown());
                yield false;
            }
            case FOREIGN_STORE -> {
                LOG.atError()
                        .addKeyValue("shard", shard)
                        .addKeyValue("reason", found.reason())
                        .addKeyValue("setAside", directories.quarantine(false))
                        .log("the store is not that of the Raft log; it was set aside and is built again");
                yield isComplete(shard, directories);
            }
            case SHORT_LOG -> replaceShortLog(shard, directories, found.reason());
            case LOST -> {
                quarantineAll(shard, directories, found.reason());
                yield false;
            }
        };
    }

    private static void cutOff(int shard, LogDamage tail) throws IOException {
        tail.cutOff();
        LOG.atWarn()
                .addKeyValue("shard", shard)
                .addKeyValue("index", tail.at().index())
                .addKeyValue("file", tail.segment())
                .addKeyValue("offset", tail.at().offset())
                .log(
                        "the log ended in an unfinished write, as after a power cut; it was never acknowledged and is cut off");
    }

    /** A single node has nothing better than its snapshot. Returns whether the shard can be opened now. */
    private boolean replaceShortLog(int shard, ShardDirectories directories, String reason) throws IOException {
        if (!joiner.isAlone()) {
            quarantineAll(shard, directories, reason);
            return false;
        }
        new RaftLogFiles(directories.log()).delete();
        LOG.atError()
                .addKeyValue("shard", shard)
                .addKeyValue("reason", reason)
                .log("the shard goes on from its snapshot; any later entry is lost");
        return isComplete(shard, directories);
    }

    private void quarantineAll(int shard, ShardDirectories directories, String reason) throws IOException {
        if (joiner.isAlone()) {
            throw new IOException(
                    "shard " + shard + " cannot be opened, since " + reason
                            + ", and no other node has the shard: put back the files that were moved or deleted; for a damaged log or a backup, see docs/recovery.md");
        }
        LOG.atError()
                .addKeyValue("shard", shard)
                .addKeyValue("reason", reason)
                .addKeyValue("setAside", directories.quarantine(true))
                .log(
                        "the store and the Raft log cannot be trusted; both were set aside and are fetched from the leader");
    }

    /** Gets what a shard lacks to be opened; returns when that is done, however long it takes. */
    public void complete(int shard, ShardDirectories directories) throws IOException {
        TermIndex last = lostVotes.get(directories.group());
        if (last == null) {
            joiner.join(shard, directories);
        } else {
            joiner.findTerm(shard, directories, last.getTerm());
        }
    }

    /** The state that this node reports for a shard that is not open. */
    public PeerState state(ShardDirectories directories) throws IOException {
        TermIndex last = lostVotes.get(directories.group());
        if (last != null) {
            return new PeerState(PeerState.Kind.VOTE_LOST, last.getTerm(), last.getIndex());
        }
        return directories.isLost() ? PeerState.LOST : PeerState.NOTHING;
    }
}
