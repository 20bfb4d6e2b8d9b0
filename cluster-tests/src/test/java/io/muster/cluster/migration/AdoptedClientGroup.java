package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.OtherClient;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;

/** A classic group that Muster adopts before the node stops, and gives back at the end. With a custom assignor, it must stay with the brokers. */
final class AdoptedClientGroup extends OtherClientGroup {
    private static final String CONFIG = "consumer.adopt.classic.enable";

    /** Longer than the clients' heartbeat interval. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final MusterNode node;
    private final GroupType type;

    /** @param node takes the operator's commands */
    AdoptedClientGroup(OtherClient client, String bootstrap, String id, Admin admin, MusterNode node) {
        super(client, bootstrap, id, OtherClientsRun.TOPIC, admin);
        this.node = node;
        this.type = client.hasCustomAssignor() ? GroupType.CLASSIC : GroupType.CONSUMER;
    }

    @Override
    void settle() {
        super.settle();
        awaitType(GroupType.CLASSIC);
        run("groups config %s --set %s=true".formatted(id(), CONFIG));
        awaitType(type);
        awaitRecovery();
        assertOnlyOrdinaryErrors();
    }

    /** The pause leaves one member without partitions. The other reads on, which tells the pause from a stall. */
    @Override
    void migrate() {
        awaitType(type);
        if (type == GroupType.CLASSIC) {
            return;
        }
        run("groups pause %s --topic %s:0-4 --timeout 60".formatted(id(), OtherClientsRun.TOPIC));
        until("pauses").untilAsserted(() -> assertThat(read.pausedFor(PAUSE)).containsExactlyInAnyOrder(0, 1, 2, 3, 4));
        run("groups resume " + id());
        awaitProgress();
        run("groups config %s --delete %s".formatted(id(), CONFIG));
        awaitType(GroupType.CLASSIC);
        awaitRecovery();
    }

    private void run(String command) {
        AdminRun run = node.run(command);
        assertThat(run.exit()).as("muster %s: %s", command, run.output()).isZero();
    }
}
