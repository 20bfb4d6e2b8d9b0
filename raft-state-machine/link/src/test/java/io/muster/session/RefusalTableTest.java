package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.RefusalCause;
import io.muster.core.value.member.ClientInfo;
import io.muster.session.RefusalTally.Pool;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RefusalTableTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final RefusalTable table = new RefusalTable();

    @Test
    void refusals_ofSeveralGatewaysAndClients_becomeOneTally() {
        for (int client = 1; client <= 10; client++) {
            table.add(one("g", "gateway-" + client % 2, "client-" + client, client, Pool.OWNED));
        }

        assertThat(table.ofGroup("g", 10)).singleElement().satisfies(tally -> {
            assertThat(List.of(tally.count(), tally.firstAtMillis(), tally.lastAtMillis()))
                    .containsExactly(10L, 1L, 10L);
            assertThat(tally.clients())
                    .extracting(each -> each.client().clientId())
                    .containsExactly("client-10", "client-9", "client-8");
        });
    }

    @Test
    void tally_thatIsSentAgain_isNotCountedTwice() {
        table.put(one("g", "a", "c", 1, Pool.UNKNOWN_GROUP));
        table.put(one("g", "a", "c", 1, Pool.OWNED));

        assertThat(table.ofGroup("g", 1)).extracting(RefusalTally::count).containsExactly(1L);
    }

    @Test
    void tally_isKeptForADay_andThenStartsAnew() {
        table.add(one("g", "a", "c", 5, Pool.OWNED));

        assertThat(table.ofGroup("g", DAY_MILLIS + 4)).hasSize(1);
        assertThat(table.ofGroup("g", DAY_MILLIS + 5)).isEmpty();
        assertThat(table.add(one("g", "a", "c", DAY_MILLIS + 5, Pool.OWNED)).count())
                .isOne();
    }

    @Test
    void flood_ofMadeUpGroups_isBounded_andDisplacesNoOwnedGroup() {
        table.add(one("mine", "a", "c", 1, Pool.OWNED));

        for (int group = 0; group < 3 * RefusalTable.POOL_SIZE; group++) {
            table.add(one("made-up-" + group, "a", "c", 2, Pool.UNKNOWN_GROUP));
        }

        assertThat(table.all(2)).hasSize(RefusalTable.POOL_SIZE + 1);
        assertThat(table.ofGroup("mine", 2)).hasSize(1);
    }

    @Test
    void longIds_areCutShort_andStillFound() {
        String id = "x".repeat(30_000);

        table.add(one(id, "a", id, 1, Pool.OWNED));

        assertThat(table.ofGroup(id, 1))
                .singleElement()
                .satisfies(tally -> assertThat(tally.toString()).hasSizeLessThan(1_000));
    }

    private static RefusalTally one(String group, String gateway, String client, long atMillis, Pool pool) {
        return RefusalTally.of(
                new RefusalTally.Key(group, "OffsetCommit", "UNKNOWN_MEMBER_ID", gateway),
                pool,
                new RefusalTally.RefusedClient(
                        new ClientInfo(client, "/h"), "m", RefusalCause.Other.NONE, "", atMillis));
    }
}
