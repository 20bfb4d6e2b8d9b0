package io.muster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.upstream.BrokerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerFileTest {
    private static final List<String> BOOTSTRAP = List.of("kafka:9092");

    @Test
    void view_isReadBack_onlyForTheSameBootstrapServers(@TempDir Path directory) {
        // Given
        Path path = directory.resolve("brokers");
        ClusterView view = new ClusterView(
                "blue",
                Map.of(1, new BrokerAddress("kafka", 9092), 2, new BrokerAddress("::1", 9093)),
                new ApiVersionsResponseData());

        // When
        new BrokerFile(path, BOOTSTRAP).write(view);

        // Then
        assertThat(new BrokerFile(path, BOOTSTRAP).read()).contains(view);
        assertThat(new BrokerFile(path, List.of("other:9092")).read()).isEmpty();
    }

    @Test
    void damagedFile_isIgnored(@TempDir Path directory) throws IOException {
        // Given
        Path path = Files.writeString(directory.resolve("brokers"), "bootstrap=kafka:9092\nbroker.1=kaf");

        // Then
        assertThat(new BrokerFile(path, BOOTSTRAP).read()).isEmpty();
    }
}
