package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.security.ClusterSecret;
import io.muster.security.ClusterTls;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.MusterConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuickstartSecurityTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodeConfig_hasTlsOnlyIfSecure_alsoInASecondRun(boolean secure, @TempDir Path directory) throws Exception {
        QuickstartSecurity security = new QuickstartSecurity(directory, secure);
        QuickstartLayout.NodeLayout node = new QuickstartLayout.NodeLayout(1, directory, 9092, 7071, 7070, 9097);
        QuickstartLayout layout = new QuickstartLayout(directory, 1, 2, List.of(node), security);

        security.prepare(layout.nodes());
        security.prepare(layout.nodes());
        MusterConfig config = ConfigFile.read(Files.writeString(
                directory.resolve("muster.yaml"),
                QuickstartNodeConfig.of(
                        layout,
                        node,
                        "kafka:1",
                        new QuickstartOptions(0, directory, KafkaRelease.V4_4, true, secure, false, false, false))));

        assertThat(config.cluster().credentials()).isInstanceOf(secure ? ClusterTls.class : ClusterSecret.class);
        assertThat(security.adminCredentials()).isInstanceOf(secure ? ClusterTls.class : ClusterSecret.class);
        assertThat(config.gateway().tls().isPresent()).isEqualTo(secure);
        assertThat(layout.clientProperties().containsValue("SSL")).isEqualTo(secure);
    }
}
