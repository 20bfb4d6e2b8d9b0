package io.muster.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseFloorStartTest {
    /** As in a pod whose name still resolves to the address of the pod before it. */
    @Test
    void check_whileTheNodesOwnAddressIsSilent_doesNotWaitForIt() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            KnownNodes nodes = KnownNodes.of(NodeDirectory.configured(
                    List.of(new NodeDirectory.Node("n1", 0, address, address, NodeDirectory.State.VOTING))));
            long startNanos = System.nanoTime();

            try (ReleaseFloor floor = ReleaseFloor.check("n1", nodes, null, (_, _) -> {})) {
                assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(Duration.ofSeconds(4));
                assertThat(floor.isSupported()).isTrue();
            }
        }
    }
}
