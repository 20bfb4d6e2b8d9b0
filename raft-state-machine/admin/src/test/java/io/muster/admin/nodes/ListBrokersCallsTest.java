package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.session.BrokerListing;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The failures. ConsoleTest lists real brokers. */
class ListBrokersCallsTest {
    @Test
    void nodeWithoutBrokers_namesTheKeyToSet() {
        assertThatThrownBy(new ListBrokersCalls(Optional.empty())::list)
                .hasMessageContainingAll("FAILED_PRECONDITION", "upstream.bootstrapServers");
    }

    @Test
    void silentBrokers_failWithTheReason() {
        BrokerListing silent = () -> CompletableFuture.failedFuture(new IOException("connection refused"));

        assertThatThrownBy(new ListBrokersCalls(Optional.of(silent))::list)
                .hasMessageContainingAll("FAILED_PRECONDITION", "no broker answers: connection refused");
    }
}
