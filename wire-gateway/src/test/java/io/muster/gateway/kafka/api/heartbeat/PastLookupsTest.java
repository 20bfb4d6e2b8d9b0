package io.muster.gateway.kafka.api.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.kafka.api.heartbeat.PastLookups.Lookup;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PastLookupsTest {
    private static final Lookup FOUND = new Lookup(GroupMatches.NONE, Set.of("secret"), 1);

    private final PastLookups past = new PastLookups(10_000);

    @Test
    void fullMemory_forgetsTheGroupsThatWereLookedUpLongestAgo() {
        IntStream.range(0, 100).forEach(number -> {
            past.put("g" + number, FOUND, 0);
            past.put("busy", FOUND, 0);
        });

        assertThat(past.of("g0")).isEqualTo(Lookup.NONE);
        assertThat(past.of("g90")).isEqualTo(FOUND);
        assertThat(past.of("busy")).isEqualTo(FOUND);
    }

    @Test
    void group_thatIsNoLongerLookedUp_isForgotten() {
        past.put("gone", FOUND, 0);

        past.put("live", FOUND, PastLookups.MAX_AGE.toNanos());

        assertThat(past.of("gone")).isEqualTo(Lookup.NONE);
        assertThat(past.of("live")).isEqualTo(FOUND);
    }
}
