package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.LeaseProtocol;
import io.muster.session.ShardLeadership;
import org.junit.jupiter.api.Test;

final class HeartbeatLeasesTest {

    private long nowNanos;
    private final HeartbeatLeases leases = new HeartbeatLeases(() -> nowNanos);
    private final ListeningNode leader = new ListeningNode();

    @Test
    void lastCommit_isReportedOnce_asSoonAsThereIsALeader() {
        leases.onCommit(0, "g", "c");
        nowNanos += 1_000_000_000;
        leases.onCommit(0, "g", "c");
        leases.renew();

        nowNanos += 2_000_000_000;
        leases.onLeadership(leader, new ShardLeadership(0, 1, "node", true));
        leases.renew();
        leases.renew();

        assertThat(leader.renewals)
                .flatMap(Wire.LeaseRenewals::getMembersList)
                .containsExactly(LeaseProtocol.renewalByCommit("g", "c", 2_000));
    }
}
