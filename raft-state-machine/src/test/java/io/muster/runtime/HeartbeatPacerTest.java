package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which heartbeat interval a member is told. */
final class HeartbeatPacerTest {
    private static final int JAVA = 100;
    /** Longer than {@link Delivery#SHORTEST}. */
    private static final int SLOW = 1_000;

    private static final int UNKNOWN = 0;
    private static final int CONFIGURED = 5_000;

    private final ShardFixture shard = new ShardFixture();
    private int ownerEpoch;

    @BeforeEach
    void startWithOneMember() {
        shard.lead();
        ownerEpoch = shard.joined("g", "owner").memberEpoch();
        shard.runUntilFenced("g");
    }

    @Test
    void memberThatWaitsForAPartition_asksSoonest_untilTheOwnerTakesLong() {
        ConsumerHeartbeatResponse joined = ask(join("g", "successor"), JAVA);
        ConsumerHeartbeat waiting = beat("g", "successor", joined.memberEpoch());

        assertThat(joined.heartbeatIntervalMillis()).isEqualTo(100);
        assertThat(interval(waiting, JAVA)).isEqualTo(100);
        assertThat(interval(waiting, SLOW)).isEqualTo(CONFIGURED);
        assertThat(interval(waiting, Delivery.PROMPT)).isEqualTo(CONFIGURED);
        assertThat(interval(waiting, UNKNOWN)).isEqualTo(CONFIGURED);
        assertThat(interval(owner(), JAVA)).isEqualTo(500);
        shard.run(HeartbeatPacer.QUICK_HAND_OVER_MILLIS);
        assertThat(interval(waiting, JAVA)).isEqualTo(500);
    }

    @Test
    void groupConfig_turnsItOff_forThatGroupAlone() {
        int otherEpoch = shard.joined("other", "m").memberEpoch();

        configure("g", GroupConfigs.CONSUMER_SHORT_HEARTBEATS, "false");

        assertThat(interval(owner(), JAVA)).isEqualTo(CONFIGURED);
        assertThat(rest(JAVA)).isEqualTo(CONFIGURED);
        assertThat(interval(beat("other", "m", otherEpoch), JAVA)).isEqualTo(500);
    }

    @Test
    void reusedAnswer_getsAShortInterval_withoutADecisionOrAnEntry() {
        assertThat(interval(owner(), JAVA)).isEqualTo(500);
        long decided = shard.leader().counters().get(Count.COMMANDS);
        int entries = shard.entries();

        assertThat(rest(JAVA)).isEqualTo(500);

        assertThat(shard.leader().counters().get(Count.COMMANDS)).isEqualTo(decided);
        assertThat(shard.entries()).isEqualTo(entries);
    }

    @Test
    void membersAtRest_slowDown_asTheirShardGrows() {
        rest(JAVA);

        addMembers("large", 500);
        assertThat(interval(owner(), JAVA)).isEqualTo(1_000);
        addMembers("larger", 1_500);
        assertThat(interval(owner(), JAVA)).isEqualTo(CONFIGURED);
        shard.ask(beat("large", "m0", -1));
        assertThat(interval(owner(), JAVA)).isEqualTo(2_000);
    }

    @Test
    void budget_goesToWaitingMembersLast_andComesBack() {
        addMembers("large", 1_000);
        ConsumerHeartbeat waiting =
                beat("g", "successor", ask(join("g", "successor"), JAVA).memberEpoch());

        assertThat(burst(owner())).filteredOn(millis -> millis == 500).hasSizeBetween(490, 510);
        assertThat(burst(waiting)).filteredOn(millis -> millis == 100).hasSizeBetween(490, 510);

        shard.run(HeartbeatPacer.BUDGET_REFILL_MILLIS);
        assertThat(interval(owner(), JAVA)).isEqualTo(500);
    }

    @Test
    void setting_turnsItOff() {
        CoordinatorConfig on = CoordinatorConfig.defaults("test");
        ShardFixture off = new ShardFixture(new CoordinatorConfig(
                on.clusterName(),
                on.consumer(),
                on.streams(),
                on.onlyStreams(),
                on.retention(),
                on.onlyConsumer(),
                on.maxWaitMillis(),
                on.largeTargetSize(),
                false,
                on.loadBalancing()));
        off.lead();

        Response answer = off.ask(delivered(join("g", "m"), false, JAVA));

        assertThat(((ConsumerHeartbeatResponse) answer).heartbeatIntervalMillis())
                .isEqualTo(CONFIGURED);
    }

    /** It would log a warning for each response until then. */
    @Test
    void streamsMember_duringTheInitialDelay_asksAgainAtItsEnd() {
        StreamsHeartbeatResponse joined = joinStreams("delayed", "orders").join();

        assertThat(joined.status()).extracting(StreamsStatus::code).contains(StreamsStatus.Code.ASSIGNMENT_DELAYED);
        assertThat(joined.settings().heartbeatIntervalMillis()).isBetween(2_900, 3_000);
    }

    /** Its target is usually ready soon, and the others then give up their tasks at once. */
    @Test
    void streamsMember_whoseTargetIsDelayed_asksAgainSoon_andThenBacksOff() {
        configure("spaced", GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY, "0");
        configure("spaced", GroupConfigs.STREAMS_ASSIGNMENT_INTERVAL, "15000");
        joinStreams("spaced", "orders").join();

        StreamsHeartbeatResponse answer = deliver(SampleHeartbeats.streams("spaced", "second", 0, "orders"))
                .join();
        List<Integer> intervals = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            assertThat(answer.status()).extracting(StreamsStatus::code).contains(StreamsStatus.Code.ASSIGNMENT_DELAYED);
            intervals.add(answer.settings().heartbeatIntervalMillis());
            shard.run(intervals.get(i) - 100);
            answer = deliver(SampleHeartbeats.streams("spaced", "second", answer.memberEpoch(), "orders"))
                    .join();
        }

        assertThat(intervals).startsWith(500).isSorted().endsWith(CONFIGURED);
    }

    @Test
    void streamsGroupConfig_turnsItOff() {
        configure("off", GroupConfigs.STREAMS_SHORT_HEARTBEATS, "false");

        assertThat(joinStreams("off", "orders").join().settings().heartbeatIntervalMillis())
                .isEqualTo(CONFIGURED);
    }

    @Test
    void streamsMember_withoutItsSourceTopic_keepsTheConfiguredInterval() {

        shard.topicsAreSilent();

        CompletableFuture<StreamsHeartbeatResponse> answer = joinStreams("missing", "absent");
        shard.leader().topicsReported(new TopicReport(List.of(), Set.of("absent"), Set.of()));
        shard.run(100);

        assertThat(answer).isDone();
        assertThat(answer.join().status())
                .extracting(StreamsStatus::code)
                .contains(StreamsStatus.Code.MISSING_SOURCE_TOPICS);
        assertThat(answer.join().settings().heartbeatIntervalMillis()).isEqualTo(CONFIGURED);
    }

    @Test
    void member_thatMissedItsNewEpoch_getsItAgain_ifItsGatewaySaysSo() {
        shard.joined("g", "passing");
        shard.ask(beat("g", "passing", -1));
        ConsumerHeartbeatResponse lost = ask(owner(), SLOW);
        assertThat(lost.memberEpoch()).isGreaterThan(ownerEpoch);

        assertThat(shard.ask(owner()))
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(GroupError.FENCED_MEMBER_EPOCH));
        assertThat(shard.ask(delivered(owner(), true, UNKNOWN)))
                .isInstanceOfSatisfying(ConsumerHeartbeatResponse.class, again -> {
                    assertThat(again.memberEpoch()).isEqualTo(lost.memberEpoch());
                    assertThat(again.assignment()).isNotNull();
                });
    }

    private CompletableFuture<StreamsHeartbeatResponse> joinStreams(String groupId, String topic) {
        return deliver(SampleHeartbeats.streams(groupId, "m", 0, topic));
    }

    private CompletableFuture<StreamsHeartbeatResponse> deliver(StreamsHeartbeat heartbeat) {
        CompletableFuture<Response> answer =
                shard.leader().submit(heartbeat.withDelivery(new Delivery(Connection.UNKNOWN, false, JAVA)));
        shard.run(100);
        return answer.thenApply(StreamsHeartbeatResponse.class::cast);
    }

    private void configure(String groupId, String name, String value) {
        assertThat(shard.ask(
                        new GroupCommand.AlterConfigs(groupId, new TreeMap<>(Map.of(name, Optional.of(value))), false)))
                .isInstanceOf(Response.Done.class);
    }

    private void addMembers(String groupId, int count) {
        List<CompletableFuture<Response>> joins = IntStream.range(0, count)
                .mapToObj(number -> shard.leader().submit(join(groupId, "m" + number)))
                .toList();
        shard.run(500);
        assertThat(joins).allMatch(CompletableFuture::isDone);
    }

    /** Returns the interval once the group is at rest. */
    private int rest(int minMillis) {
        int millis = 0;
        for (int i = 0; i < 3; i++) {
            shard.run(HeartbeatPacer.SERIES_MILLIS / 3);
            millis = interval(owner(), minMillis);
        }
        return millis;
    }

    private List<Integer> burst(ConsumerHeartbeat heartbeat) {
        return IntStream.range(0, HeartbeatPacer.BUDGET)
                .mapToObj(number -> {
                    CompletableFuture<Response> answer = shard.leader().submit(delivered(heartbeat, false, JAVA));
                    shard.run(number == 0 ? 10 : 0);
                    assertThat(answer).isDone();
                    return ((ConsumerHeartbeatResponse) answer.join()).heartbeatIntervalMillis();
                })
                .toList();
    }

    private ConsumerHeartbeat owner() {
        return beat("g", "owner", ownerEpoch);
    }

    private int interval(ConsumerHeartbeat heartbeat, int minMillis) {
        return ask(heartbeat, minMillis).heartbeatIntervalMillis();
    }

    private ConsumerHeartbeatResponse ask(ConsumerHeartbeat heartbeat, int minMillis) {
        return (ConsumerHeartbeatResponse) shard.ask(delivered(heartbeat, false, minMillis));
    }

    private static ConsumerHeartbeat delivered(ConsumerHeartbeat heartbeat, boolean repeated, int minMillis) {
        return new ConsumerHeartbeat(
                heartbeat.sender(),
                heartbeat.subscribedTopicNames(),
                null,
                null,
                heartbeat.ownedPartitions(),
                new Delivery(Connection.UNKNOWN, repeated, minMillis));
    }
}
