package io.muster.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TenantsCommandTest {
    @Test
    void tenantThatNoClientCanBe_isRecognised() {
        assertThat(List.of(
                        "/10.0.0.1", "/0:0:0:0:0:0:0:1", "/fe80:0:0:0:0:0:0:1%eth9", "User:a", "User:CN=app, O=shop"))
                .allMatch(TenantsCommand::isPossible);
        assertThat(List.of(
                        "/127.0.0.0/8",
                        "/10.0.0.*",
                        "/10.0.0.256",
                        "/10.0.0.1:9092",
                        "/0.0.0.0",
                        "/10.1",
                        "/010.0.0.1",
                        "/10.0.0.1%eth0",
                        "/[0:0:0:0:0:0:0:1]",
                        "/localhost",
                        "/::1",
                        "User:*",
                        "User: a",
                        "User:ANONYMOUS"))
                .noneMatch(TenantsCommand::isPossible);
    }
}
