package io.muster.runtime;

import static io.muster.runtime.SizedRequests.names;
import static io.muster.runtime.SizedRequests.streamsJoin;
import static io.muster.runtime.SizedRequests.subscribe;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.capacity.LiveHeap;
import io.muster.capacity.MemoryPlan;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Compares what a leader charges with the heap that is freed when its leadership ends. */
@Tag("full")
@Isolated("It measures the heap.")
final class GroupWeightHeapTest {
    private static final long GIGABYTE = 1L << 30;

    private final ShardFixture shard = new ShardFixture();
    private final List<MemberHeartbeat> keepAlives = new ArrayList<>();

    @Test
    void usualGroups_fitAsDocumented() {
        int groups = 400;
        shard.partitions(6);
        join(groups, 3, (group, member) -> subscribe(group, member, 0, names("customer-orders-", 1)));
        send(member -> SizedRequests.commit(
                member.groupId(), member.memberId(), member.memberEpoch(), "customer-orders-0", 2));

        long perGroup = assertChargeFollowsHeap() / groups;

        assertThat(40_000 * perGroup).isLessThan(new MemoryPlan(GIGABYTE, 1).shardStateBytes());
        assertThat(80_000 * perGroup).isLessThan(new MemoryPlan(2 * GIGABYTE, 1).shardStateBytes());
    }

    @Test
    void groupOfTenThousandMembers_fitsTheDefaultHeap() {
        shard.partitions(10_000);
        join(1, 10_000, (group, member) -> subscribe(group, member, 0, names("orders-", 1)));

        assertThat(assertChargeFollowsHeap()).isLessThan(new MemoryPlan(GIGABYTE, 12).groupStateBytes());
    }

    @Test
    void tinyGroups() {
        shard.partitions(1);
        join(700, 1, (group, member) -> subscribe(group, member, 0, names("t", 1)));
        assertChargeFollowsHeap();
    }

    @Test
    void evictedGroups() {
        join(2_000, 1, (group, member) -> subscribe(group, member, 0, names("t", 1)));
        keepAlives.clear();
        shard.run(3_600_000);
        assertThat(shard.isEvicted("order-processing-1000000")).isTrue();

        assertChargeFollowsHeap();
    }

    @Test
    void manyShortTopicNames() {
        shard.partitions(1);
        join(10, 1, (group, member) -> subscribe(group, member, 0, names(group.substring(20), 1_000)));
        assertChargeFollowsHeap();
    }

    @Test
    void manyPartitions() {
        shard.partitions(10_000);
        join(10, 2, (group, member) -> subscribe(group, member, 0, names("t", 1)));
        assertChargeFollowsHeap();
    }

    @Test
    void manyWeights() {
        shard.partitions(10_000);
        join(10, 1, (group, member) -> subscribe(group, member, 0, names("t", 1)));
        TreeMap<String, Optional<String>> on =
                new TreeMap<>(Map.of(GroupConfigs.CONSUMER_LOAD_BALANCING, Optional.of("true")));
        send(member -> new GroupCommand.AlterConfigs(member.groupId(), on, false));
        assertThat(send(member -> new OperatorCommand.BalanceLoad(
                        member.groupId(), member.memberEpoch(), planOfWeights(10_000), "")))
                .containsOnly(new Response.Done());
        assertChargeFollowsHeap();
    }

    private static LoadPlan planOfWeights(int partitions) {
        List<Integer> percents =
                IntStream.range(0, partitions).mapToObj(number -> number % 200).toList();
        return new LoadPlan(new LoadWeights(new TreeMap<>(Map.of("t0", percents)), new TreeMap<>()), List.of());
    }

    @Test
    void usualStreamsGroups() {
        shard.partitions(12);
        join(150, 3, (group, member) -> streamsJoin(group, member, 5, 2, 10));
        assertChargeFollowsHeap();
    }

    @Test
    void topologiesOfTinyConfigs() {
        join(50, 1, (group, member) -> streamsJoin(group, member, 20, 50, 2));
        assertChargeFollowsHeap();
    }

    @Test
    void reportedOffsets() {
        shard.partitions(2_000);
        join(10, 2, (group, member) -> streamsJoin(group, member, 1, 0, 0));
        send(member -> SizedRequests.offsets(member.groupId(), member.memberId(), member.memberEpoch(), 2_000));
        assertChargeFollowsHeap();
    }

    private void join(int groups, int members, BiFunction<String, String, MemberHeartbeat> join) {
        shard.lead();
        for (int group = 0; group < groups; group++) {
            for (int member = 0; member < members; member++) {
                String memberId = "member-" + (1_000_000_000 + group) + "-" + member;
                keepAlives.add(join.apply("order-processing-" + (1_000_000 + group), memberId)
                        .withConnection(MemberRequest.Connection.justOpened("connection-of-" + memberId)));
            }
        }
        for (int round = 0; round < 4; round++) {
            List<Response> answers = send(heartbeat -> heartbeat);
            for (int i = 0; i < answers.size(); i++) {
                keepAlives.set(i, next(keepAlives.get(i), answers.get(i)));
            }
            shard.run(2_000);
        }
        shard.lead(); // a group that was loaded shares the fewest objects
    }

    private static MemberHeartbeat next(MemberHeartbeat last, Response answer) {
        int epoch = answer instanceof Response.ConsumerHeartbeatResponse consumer
                ? consumer.memberEpoch()
                : ((Response.StreamsHeartbeatResponse) answer).memberEpoch();
        return last.asKeepAlive()
                .withSender(new MemberHeartbeat.Sender(
                        last.groupId(), last.memberId(), epoch, null, null, -1, last.client(), 1))
                .withConnection(last.connection());
    }

    private List<Response> send(Function<MemberHeartbeat, Command> command) {
        List<CompletableFuture<Response>> answers =
                keepAlives.stream().map(command).map(shard.leader()::submit).toList();
        shard.run(1_000);
        assertThat(answers).allMatch(CompletableFuture::isDone);
        List<Response> responses = answers.stream().map(CompletableFuture::join).toList();
        assertThat(responses).noneMatch(Response.Refused.class::isInstance);
        return responses;
    }

    /** Returns the charge. */
    private long assertChargeFollowsHeap() {
        send(heartbeat -> heartbeat);
        send(heartbeat -> heartbeat);
        keepAlives.clear();
        long charged = shard.leader().budget().usedBytes();
        long leading = LiveHeap.bytes();
        shard.leader().leaderLost();
        shard.run(3_600_000);
        long freed = leading - LiveHeap.bytes();
        assertThat(shard.leader().budget().usedBytes()).isZero();
        assertThat((double) charged / freed)
                .as("%,d charged for %,d bytes", charged, freed)
                .isBetween(0.75, 1.6);
        return charged;
    }
}
