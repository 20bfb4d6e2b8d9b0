package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpstreamProbeTest {
    @Test
    void silentBroker_isATimeout_andNotAWrongProtocol() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            List<String> addresses = List.of("127.0.0.1:" + silent.getLocalPort());

            String failure = UpstreamProbe.ask(new UpstreamConfig(addresses, "test", Map.of()), addresses)
                    .get(0)
                    .failure();

            assertThat(failure).contains("timed out").doesNotContain("security.protocol");
        }
    }
}
