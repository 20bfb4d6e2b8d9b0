package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.ClaimSubscription;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new group's claim names its topics and partitions from the start. */
final class FirstClaimTest {
    private final ShardFixture shard = new ShardFixture();
    private final ScriptedOperations claims = shard.scriptClaims();

    @BeforeEach
    void lead() {
        shard.lead();
    }

    @Test
    void join_ofTheFirstConsumer_namesItsTopicsAndPartitions_soNoFenceFollows() {
        shard.joined("g", "m");
        shard.run(10_000);

        assertThat(claims.calls)
                .extracting(ScriptedOperations.Call::operation)
                .singleElement()
                .isInstanceOfSatisfying(BrokerOperation.Join.class, join -> {
                    assertThat(join.partitionCounts()).isEqualTo(Map.of("orders", 3));
                    assertThat(join.subscription()).isEqualTo(ClaimSubscription.of(List.of("orders")));
                });
    }

    @Test
    void join_thatAssignsNothing_isFollowedByAFence() {
        claims.joinsUnassigned = true;

        shard.joined("g", "m");
        shard.run(10_000);

        assertThat(claims.fenced()).containsExactly("g");
    }

    @Test
    void join_whileItsTopicsAreLookedUp_waitsForThem() {
        shard.topicsAreSilent();
        var _ = shard.leader().submit(SampleHeartbeats.join("g", "m"));
        shard.run(100);
        assertThat(claims.calls).isEmpty();

        shard.reportTopics();
        shard.run(10_000);

        assertThat(shard.members("g")).containsExactly("m");
        assertThat(claims.fenced()).isEmpty();
    }
}
