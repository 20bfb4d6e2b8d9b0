package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.DiskStatus.State;
import io.muster.testing.Prerequisites;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader's disk of 200 MB fills up step by step, with the default watermarks: 40, 20 and 10 MB. */
@Tag("soak")
class DiskWatermarksTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String TOPIC = "watermarks";

    private final ConcurrentMap<String, Integer> seen = new ConcurrentHashMap<>();

    @Test
    void fillingDisk_warns_refusesNewGroups_andStopsItsCoordinatorWithoutFencingAnyone() throws Exception {
        Optional<SmallDisk> mounted = SmallDisk.mount(200);
        Prerequisites.require(mounted.isPresent(), "no file system can be mounted");
        NumberedTopic.create(KAFKA.brokers().bootstrap(), TOPIC, 2, 1);
        try (SmallDisk disk = mounted.orElseThrow();
                MusterCluster muster = MusterCluster.start(
                        KAFKA.brokers(),
                        "",
                        List.of(NodeHost.LOCAL.on(disk.directory()), NodeHost.LOCAL, NodeHost.LOCAL));
                ConsumingMember first = member(muster, "watermarks-old")) {
            MusterNode node = muster.nodes().get(0);
            await().atMost(LIMIT).until(() -> first.partitions() == 2);
            await().atMost(LIMIT)
                    .ignoreException(StatusRuntimeException.class)
                    .untilAsserted(() -> muster.transferLeadership(node));

            disk.leave(30);
            awaitState(node, State.STATE_LOW);
            disk.leave(15);
            awaitState(node, State.STATE_REFUSING_NEW_GROUPS);
            try (ConsumingMember refused = member(muster, "watermarks-new");
                    ConsumingMember second = member(muster, "watermarks-old")) {
                await().atMost(LIMIT).until(() -> second.partitions() == 1);
                assertThat(refused.partitions()).isZero();

                disk.leave(5);
                node.awaitCoordinating(false);
                assertThat(node.said())
                        .contains("is low on room", "refuse new groups", "below disk.stopBelowMegabytes (10 MB)");
                await().atMost(LIMIT).until(() -> refused.partitions() == 2);
                assertThat(List.of(first, second, refused))
                        .allMatch(each -> each.timesLost() == 0 && each.failure() == null);
            }

            disk.free();
            awaitState(node, State.STATE_OK);
            muster.awaitEqualStores();
        }
    }

    private ConsumingMember member(MusterCluster muster, String group) {
        return new ConsumingMember(muster.bootstrap(), group, TOPIC, seen);
    }

    private static void awaitState(MusterNode node, State state) {
        await().atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .until(
                        () -> node.admin()
                                .nodeStatus(AdminWire.NodeStatusRequest.getDefaultInstance())
                                .getDisk()
                                .getState(),
                        state::equals);
    }
}
