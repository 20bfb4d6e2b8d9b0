package io.muster.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.AdminWire;
import org.junit.jupiter.api.Test;

class ClusterCommandTest {
    @Test
    void status_showsTheClaimsThatTheLeaderCounted() {
        // Given
        AdminWire.ClusterStatusResponse.Builder status = AdminWire.ClusterStatusResponse.newBuilder();
        status.addNodesBuilder().setReachable(true).addShardsBuilder().setRole("FOLLOWER");
        status.addNodesBuilder()
                .setReachable(true)
                .addShardsBuilder()
                .getClaimsBuilder()
                .setHeld(3)
                .setWaiting(2)
                .setInTrouble(1);

        // When
        var shown = ClusterCommand.show(status.build());

        // Then
        assertThat(shown.text())
                .containsOnlyOnce("Claims")
                .contains("Claims of shard 0: 3 held, 2 waiting, 1 in trouble");
        assertThat(shown.json()).containsOnlyOnce("claimsWaiting");
    }
}
