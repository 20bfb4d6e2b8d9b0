package io.muster.cluster.deploys;

import static io.muster.cluster.deploys.Journal.Kind.CLOSED;
import static io.muster.cluster.deploys.Journal.Kind.KILLED;
import static io.muster.cluster.deploys.Journal.Kind.OPENED;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of a deploy fail when they should. */
class DeployChecksTest {
    @ParameterizedTest
    @CsvSource({"1:1 3:2 2:3, 1", "1:1 2:1 3:2, 2"})
    void counts_ofEachRoundOnce_areExact(String outputs, int stores) {
        assertThatCode(() -> counts(outputs).assertExact(3, stores)).doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a record is lost, 1:1 3:2, 1, rounds of key",
        "the last record is lost, 1:1 2:2, 1, number of rounds",
        "a record is counted twice, 1:1 2:2 2:3 3:4, 1, rounds of key",
        "an aborted count stays in the store, 1:1 2:3 3:4, 1, counts of key",
        "the store is stale, 1:1 2:2 3:2, 1, repeated counts",
        "the store starts empty, 1:1 2:1 3:2, 1, repeated counts",
        "a renamed store is never used, 1:1 2:2 3:3, 2, number of counts"
    })
    void counts_afterAFault_areNotExact(String fault, String outputs, int stores, String message) {
        assertThatThrownBy(() -> counts(outputs).assertExact(3, stores), fault).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"CLOSED", "KILLED"})
    void partition_openedAfterItsOwnersEnd_hasOneOwner(Journal.Kind end) {
        assertThatCode(() -> checkTakeOverAt(3, event(1, OPENED), event(2, end)))
                .doesNotThrowAnyException();
    }

    @Test
    void partition_openedBeforeItsOwnersEnd_hasTwoOwners() {
        assertThatThrownBy(() -> checkTakeOverAt(2, event(1, OPENED), event(3, CLOSED)))
                .hasMessageContaining("follows");
        assertThatThrownBy(() -> checkTakeOverAt(2, event(1, OPENED), event(3, KILLED)))
                .hasMessageContaining("follows");
        assertThatThrownBy(() -> checkTakeOverAt(2, event(1, OPENED))).hasMessageContaining("follows");
    }

    private static Counts counts(String outputs) {
        Counts counts = new Counts(1);
        List.of(outputs.split(" ")).forEach(output -> counts.add("key", output));
        return counts;
    }

    private static void checkTakeOverAt(int second, Journal.Event... ofOwner) {
        List<Tenure> tenures = new ArrayList<>(Tenure.of("new", List.of(event(second, OPENED))));
        tenures.addAll(Tenure.of("old", List.of(ofOwner)));
        Tenure.assertOneOwnerAtATime(tenures);
    }

    private static Journal.Event event(int second, Journal.Kind kind) {
        return new Journal.Event(Instant.ofEpochSecond(second), kind, "input-0");
    }
}
