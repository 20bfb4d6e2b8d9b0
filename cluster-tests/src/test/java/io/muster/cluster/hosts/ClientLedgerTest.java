package io.muster.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.hosts.ClientEvent.Kind;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientLedgerTest {
    @ParameterizedTest
    @CsvSource({
        "VANISH_BROKER, 61000, 18, 0",
        "TWO_VANISH,    61000, 18, 0",
        "TWO_VANISH,    50000, 18, 1",
        "TWO_VANISH,    61000, 29, 1",
        "NO_QUORUM,     61000, 18, 1",
        "ONE_LINK,      61000, 18, 1"
    })
    void offsetThatGoesBack_isExcusedOnlyAsTheClientsRetryAfterAnOutage(
            HostFault fault, long acknowledgedAtMillis, String acknowledged, int violations) {
        ClientLedger ledger = new ClientLedger(List.of(
                new ClientEvent(60_000, Kind.COMMITTED, "g/0", "29"),
                new ClientEvent(61_000, Kind.COMMITTED, "g/0", "18"),
                new ClientEvent(acknowledgedAtMillis, Kind.COMMIT_ACKNOWLEDGED, "g/0", acknowledged)));

        assertThat(ledger.violations(fault)).hasSize(violations);
    }
}
