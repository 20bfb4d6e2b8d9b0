package io.muster.raft.join;

import io.muster.cluster.NodeDirectory;
import io.muster.raft.apply.RatisReplicatedLog;
import io.muster.raft.apply.ShardStateMachine;
import io.muster.raft.peer.RatisReplies;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ShardChange;
import io.muster.storage.AppliedIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/**
 * The voters of one shard, which follow the directory in that shard's own log.
 *
 * @param clientId the one whose entries {@code EntryFilter} accepts
 */
public record ShardVoters(RaftServer.Division division, ShardStateMachine machine, ClientId clientId) {
    private static final long STORE_SECONDS = 10;

    /** The member ids in a shard's latest configuration, committed or not. During a change these are the new voters. */
    public static Set<String> of(RaftServer.Division division) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether this node is among {@link #of the voters}. */
    public static boolean includesSelf(RaftServer.Division division) {
        return division.getRaftConf().getCurrentPeers().stream()
                .anyMatch(peer -> peer.getId().equals(division.getId()));
    }

    /** Whether decisions need a majority of the old voters as well as one of the new. */
    public static boolean isJoint(RaftServer.Division division) {
        return !division.getRaftConf().getPreviousPeers().isEmpty();
    }

    /**
     * The log entry of the current voters; empty if they are still those of the configuration file, which Ratis cannot read back.
     *
     * @throws IOException if the voters have changed since that index
     */
    public static byte[] entryAt(RaftServer.Division division, AppliedIndex at) throws IOException {
        RaftConfiguration voters = division.getRaftConf();
        if (voters.getLogEntryIndex() > at.index()) {
            throw new IOException("the shard's voters are changing");
        }
        if (voters.getLogEntryIndex() < 0) {
            return new byte[0];
        }
        return LogProtoUtils.toLogEntryProto(voters, at.term(), voters.getLogEntryIndex())
                .toByteArray();
    }

    public static RaftPeer peerOf(NodeDirectory.Node node) {
        return RaftPeer.newBuilder()
                .setId(node.memberId())
                .setAddress(node.raftAddress())
                .build();
    }

    UUID group() {
        return division.getMemberId().getGroupId().getUuid();
    }

    Set<String> current() {
        return of(division);
    }

    /** Whether this node leads, and has applied all entries of earlier leaders. */
    boolean isLedHere() {
        return division.getInfo().isLeaderReady();
    }

    /** The directory that this node has applied. */
    NodeDirectory stored() {
        return machine.nodes();
    }

    /** Whether the latest configuration is committed, so that the next change may begin. */
    boolean isStable() {
        RaftConfiguration voters = division.getRaftConf();
        return voters.getPreviousPeers().isEmpty()
                && voters.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
    }

    /** The version of the directory whose voters are committed; empty unless this node leads and they are. */
    OptionalLong settledVersion() {
        NodeDirectory stored = stored();
        return isLedHere() && current().equals(stored.wantedVoters()) && isStable()
                ? OptionalLong.of(stored.version())
                : OptionalLong.empty();
    }

    /** Proposes a directory; completes with whether the shard has exactly that one afterwards. False may also mean not yet. */
    CompletableFuture<Boolean> store(NodeDirectory nodes) {
        return new RatisReplicatedLog(division, clientId)
                .propose(new LogEntry(0, 0, List.of(), new ShardChange(0, "", null, nodes)))
                .thenApply(outcome -> stored().equals(nodes))
                .completeOnTimeout(false, STORE_SECONDS, TimeUnit.SECONDS);
    }

    /** Blocks while Ratis sends the node the log without counting it, and then until its vote is committed. */
    void add(NodeDirectory.Node node) throws IOException {
        List<RaftPeer> next = new ArrayList<>(division.getRaftConf().getCurrentPeers());
        next.add(peerOf(node));
        set(next);
    }

    /** Blocks until the voters without this one are committed. */
    void remove(String memberId) throws IOException {
        set(division.getRaftConf().getCurrentPeers().stream()
                .filter(peer -> !peer.getId().toString().equals(memberId))
                .toList());
    }

    private void set(List<RaftPeer> voters) throws IOException {
        RaftClientReply reply = division.getRaftServer()
                .setConfiguration(new SetConfigurationRequest(
                        clientId,
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        CallId.getAndIncrement(),
                        voters));
        RatisReplies.require(reply, "the voters were not changed");
    }
}
