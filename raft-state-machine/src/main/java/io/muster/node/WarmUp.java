package io.muster.node;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import io.muster.support.Scheduler;
import io.muster.wire.CommandCodec;
import io.muster.wire.ResponseCodec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs fail-overs on a {@link ScratchShard}, with a few groups of each type. A follower only copies bytes, so it would otherwise load
 * and link a leader's code while every client waits.
 */
public final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    /** HotSpot compiles a method after about 250 calls, so the groups of each type are loaded more often than that. */
    private static final int TERMS = 100;

    private static final int GROUPS_PER_TYPE = 3;

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final List<String> TOPICS = List.of("warm-up");
    private static final Connection CONNECTION = Connection.justOpened("warm-up");

    private WarmUp() {}

    /**
     * Blocks for some seconds.
     *
     * @param beforeStep blocks while real work should go first
     * @throws RuntimeException if a heartbeat is refused or not answered
     */
    public static void run(Runnable beforeStep) {
        Scheduler background = new Scheduler("warm-up-aside");
        try (ShardThread thread = new ShardThread(ScratchShard.NUMBER, background, background, LOG::warn)) {
            ScratchShard shard = new ScratchShard(thread);
            int[] consumerEpochs = new int[GROUPS_PER_TYPE];
            int[] streamsEpochs = new int[GROUPS_PER_TYPE];
            for (int term = 1; term <= TERMS; term++) {
                beforeStep.run();
                shard.lead(term);
                for (int group = 0; group < GROUPS_PER_TYPE; group++) {
                    int number = group;
                    consumerEpochs[group] = rehearse(shard, consumerEpochs[group], epoch -> consumer(number, epoch));
                    streamsEpochs[group] = rehearse(shard, streamsEpochs[group], epoch -> streams(number, epoch));
                }
                commit(shard, consumer(0, consumerEpochs[0]));
            }
        } finally {
            background.shutdownNow();
        }
    }

    /**
     * What a new leader gets from a member: a full heartbeat, one that its gateway repeats, and keep-alives, of which the second needs no
     * decision. Returns the member's epoch.
     */
    private static int rehearse(ScratchShard shard, int epochBefore, IntFunction<MemberHeartbeat> full) {
        int epoch = send(shard, full.apply(epochBefore));
        epoch = send(shard, full.apply(epoch).asRepeatedKeepAlive());
        epoch = send(shard, full.apply(epoch).asKeepAlive());
        return send(shard, full.apply(epoch).asKeepAlive());
    }

    private static void commit(ScratchShard shard, MemberHeartbeat member) {
        var committer = new CommitCommand.Committer(member.memberId(), "", member.memberEpoch());
        var _ = ask(
                shard,
                new CommitCommand.Admit(
                        member.groupId(),
                        "warm-up",
                        CONNECTION,
                        committer,
                        CommitCommand.Kind.PLAIN,
                        9,
                        Set.of(new CommitCommand.TopicPartition(TOPICS.get(0), 0)),
                        true));
    }

    /** Asks as another node's gateway would. */
    private static Response ask(ScratchShard shard, Command command) {
        Response decided = shard.submit(CommandCodec.decode(CommandCodec.encode(command)))
                .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        return ResponseCodec.decode(ResponseCodec.encode(decided));
    }

    /** Returns the member's epoch. */
    private static int send(ScratchShard shard, MemberHeartbeat heartbeat) {
        return switch (ask(shard, heartbeat.withConnection(CONNECTION))) {
            case Response.ConsumerHeartbeatResponse answer -> answer.memberEpoch();
            case Response.StreamsHeartbeatResponse answer -> answer.memberEpoch();
            case Response other -> throw new IllegalStateException("a heartbeat was answered with " + other);
        };
    }

    private static ConsumerHeartbeat consumer(int group, int epoch) {
        return new ConsumerHeartbeat(sender("warm-up-consumer-" + group, epoch), TOPICS, null, null, Partitions.none());
    }

    private static StreamsHeartbeat streams(int group, int epoch) {
        Topology.Subtopology subtopology =
                new Topology.Subtopology("0", TOPICS, List.of(), List.of(), List.of(), List.of(), List.of());
        return new StreamsHeartbeat(
                sender("warm-up-streams-" + group, epoch),
                0,
                epoch == MemberHeartbeat.JOIN_EPOCH ? new Topology(0, List.of(subtopology)) : null,
                new StreamsHeartbeat.OwnedTasks(Partitions.none(), Partitions.none(), Partitions.none()),
                new StreamsHeartbeat.ProcessDetails("process", null, null),
                StreamsHeartbeat.OffsetReport.UNCHANGED,
                false);
    }

    private static MemberHeartbeat.Sender sender(String groupId, int epoch) {
        return new MemberHeartbeat.Sender(
                groupId, "member", epoch, null, null, TIMEOUT_MILLIS, new ClientInfo("warm-up", ""), 1);
    }
}
