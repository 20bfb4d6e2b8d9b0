package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.simulation.broker.BrokerModelServer;
import io.muster.gateway.check.BrokerCheck;
import io.muster.gateway.check.BrokerReport;
import io.muster.gateway.check.CannotCheckException;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation's broker must do what Kafka does. */
@Tag("full")
class ClaimOnBrokerModelTest extends ClaimContract {
    ClaimOnBrokerModelTest() {
        super(KafkaVersion.V4_4);
    }

    @Override
    Broker start() throws IOException {
        BrokerModelServer server = new BrokerModelServer(500, true);
        return new Broker("127.0.0.1:" + server.port(), server.port(), server::close, server::restart);
    }

    @Test
    void modelThatDoesNotFence_failsTheChecks() throws IOException, CannotCheckException {
        try (BrokerModelServer server = new BrokerModelServer(0, false)) {
            UpstreamConfig config = new UpstreamConfig(List.of("127.0.0.1:" + server.port()), "blue", Map.of());

            BrokerReport report = new BrokerCheck(config, BrokerCheck.DEFAULT_PREFIX).run(() -> false);

            assertThat(report.findings())
                    .filteredOn(finding -> finding.verdict() != BrokerReport.Verdict.OK)
                    .extracting(BrokerReport.Finding::check)
                    .containsExactly("fence", "transactions");
        }
    }
}
