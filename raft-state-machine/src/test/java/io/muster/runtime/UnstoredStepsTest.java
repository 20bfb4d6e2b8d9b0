package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.value.GroupState;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader keeps the steps that have no record (ADR 26). The first member has the only partition, and keeps it. */
final class UnstoredStepsTest {
    private final ShardFixture shard = new ShardFixture();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private int newEpoch;

    @BeforeEach
    void joinAStableGroup() {
        shard.partitions(1);
        shard.lead();
        for (String memberId : new String[] {"a", "b", "c"}) {
            epochs.put(memberId, shard.joined("g", memberId).memberEpoch());
            shard.run(1_000);
        }
        shard.runUntilFenced("g");
        epochs.keySet().forEach(this::heartbeat);
        shard.run(1_000);
        newEpoch = shard.joined("g", "d").memberEpoch();
    }

    @Test
    void steps_needOneEntry_afterTheLast() {
        int entries = shard.entries();

        assertThat(heartbeat("a")).isEqualTo(newEpoch);
        assertThat(heartbeat("a")).isEqualTo(newEpoch);
        assertThat(heartbeat("b")).isEqualTo(newEpoch);
        assertThat(shard.entries()).isEqualTo(entries);
        assertThat(listedState()).isEqualTo(GroupState.RECONCILING);

        assertThat(heartbeat("c")).isEqualTo(newEpoch);
        assertThat(shard.entries()).isEqualTo(entries + 1);
        shard.lead();
        assertThat(listedState()).isEqualTo(GroupState.STABLE);
    }

    @Test
    void newLeader_acceptsAnEpochThatWasNotStored() {
        heartbeat("a");

        shard.lead();

        epochs.keySet().forEach(memberId -> assertThat(heartbeat(memberId)).isEqualTo(newEpoch));
        assertThat(listedState()).isEqualTo(GroupState.STABLE);
    }

    @Test
    void heartbeat_thatWaitsThroughAReload_keepsItsEpoch() {
        heartbeat("a");
        shard.topicsAreSilent();
        CompletableFuture<Response> waiting = shard.leader()
                .submit(new ConsumerHeartbeat(
                        beat("g", "a", newEpoch).sender(), List.of("orders", "unknown"), null, null, null));
        shard.run(5);

        shard.changeBehindItsBack("g");
        shard.ask(beat("g", "d", ConsumerHeartbeat.LEAVE_EPOCH));
        assertThat(shard.leader().counters().get(Count.CONFLICTS)).isEqualTo(1);
        assertThat(waiting).isNotDone();
        shard.reportTopics();
        shard.run(1_000);

        assertThat(waiting).isCompletedWithValueMatching(ConsumerHeartbeatResponse.class::isInstance);
    }

    private int heartbeat(String memberId) {
        int sent = epochs.getOrDefault(memberId, 0);
        int epoch = ((ConsumerHeartbeatResponse) shard.ask(beat("g", memberId, sent))).memberEpoch();
        epochs.put(memberId, epoch);
        return epoch;
    }

    private GroupState listedState() {
        return shard.list().get(0).state();
    }
}
