package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.server.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeptPortsTest {
    @TempDir
    Path dir;

    @Test
    void directory_keepsThePortsThatItWasBegunWith() throws IOException, QuickstartException {
        assertThat(KeptPorts.of(dir, 8)).hasSize(8).doesNotHaveDuplicates().isEqualTo(KeptPorts.of(dir, 8));
    }

    @Test
    void keptPort_thatIsInUse_isNamed() throws IOException, QuickstartException {
        int first = KeptPorts.of(dir, 8).get(0);

        try (ServerSocket taken = new ServerSocket(first, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            assertThatThrownBy(() -> KeptPorts.of(dir, 8))
                    .isInstanceOf(QuickstartException.class)
                    .hasMessageContaining("port " + first)
                    .hasMessageContaining("--data");
        }
    }

    @Test
    void directoryOfTheFirstRelease_keepsThePortsOfItsConfigurations() throws IOException, QuickstartException {
        List<Integer> ports = FreePorts.find(6);
        Files.writeString(Files.createDirectory(dir.resolve("kafka")).resolve("server.properties"), """
                controller.quorum.bootstrap.servers=127.0.0.1:%2$d
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                advertised.listeners=PLAINTEXT://127.0.0.1:%1$d
                """.formatted(
                        ports.toArray()));
        Files.writeString(
                Files.createDirectory(dir.resolve("node-1")).resolve("muster.yaml"), """
                nodes:
                  - {id: node-1, raft: '127.0.0.1:%3$d', rpc: '127.0.0.1:%4$d'}
                  - {id: node-2, raft: '127.0.0.1:%5$d', rpc: '127.0.0.1:%6$d'}
                upstream:
                  bootstrapServers: ['127.0.0.1:%1$d']
                """.formatted(ports.toArray()));

        assertThat(KeptPorts.of(dir, 6)).isEqualTo(ports);
    }

    @Test
    void directoryWithDataOfUnknownPorts_isRefused() throws IOException {
        Files.createDirectories(dir.resolve("node-1"));

        assertThatThrownBy(() -> KeptPorts.of(dir, 8))
                .isInstanceOf(QuickstartException.class)
                .hasMessageContaining("earlier quickstart");
    }

    @Test
    void demo_whoseUsualPortIsTaken_findsOthers() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int usual = taken.getLocalPort() - 11;

            assertThat(Quickstart.freePortFrom(usual, false)).isGreaterThan(taken.getLocalPort());
        }
    }
}
