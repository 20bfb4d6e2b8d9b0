package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import org.junit.jupiter.api.Test;

final class NewGroupGateTest {
    private final ShardFixture shard = new ShardFixture();

    @Test
    void join_withoutRoom_isRefusedOnlyIfItWouldCreateAGroup() {
        // Given
        shard.lead();
        shard.joined("old", "first");
        int entries = shard.entries();

        // When
        shard.leader().refuseNewGroups(true);

        // Then
        assertThat(shard.ask(SampleHeartbeats.join("new", "m")))
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE));
        assertThat(shard.entries()).isEqualTo(entries);
        shard.joined("old", "second");
        shard.lead();
        shard.joined("old", "third");
        shard.leader().refuseNewGroups(false);
        shard.joined("new", "m");
    }
}
