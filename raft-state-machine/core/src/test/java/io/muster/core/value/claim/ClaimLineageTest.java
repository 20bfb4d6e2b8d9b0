package io.muster.core.value.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ClaimLineageTest {
    private final ClaimLineage founded = ClaimLineage.latest(List.of("of-an-older-version"), "origin");

    @Test
    void restoredCluster_takesClaimsThatAreYoungerThanItsBackup_andKeepsThem() {
        ClaimLineage restored = founded.restoredAt(500);

        assertThat(marks(restored).isForeign(founded.mark("later"))).isFalse();
        assertThat(marks(founded).isForeign(restored.mark("later"))).isTrue();
    }

    @Test
    void secondRestore_ofOneBackup_supersedesTheFirst() {
        assertThat(marks(founded.restoredAt(600))
                        .isForeign(founded.restoredAt(500).mark("x")))
                .isFalse();
        assertThat(marks(founded.restoredAt(500).restoredAt(7))
                        .isForeign(founded.restoredAt(500).mark("x")))
                .isFalse();
    }

    @Test
    void claimsOfAClone_andOfAnUnrelatedCluster_stayForbidden() {
        assertThat(marks(founded).isForeign(founded.mark("clone"))).isTrue();
        assertThat(marks(founded.restoredAt(500)).isForeign(new ClaimLineage("other", 0).mark("x")))
                .isTrue();
        assertThat(marks(founded.restoredAt(500)).isForeign("plain")).isTrue();
    }

    @Test
    void shard_thatWasMadeOfTwo_supersedesBoth_untilALaterRestoreOfEither() {
        ClaimLineage second = new ClaimLineage("second", 900);
        ClaimLineage merged = founded.with(second).restoredAt(500);

        assertThat(List.of(founded, second)).allSatisfy(old -> {
            assertThat(marks(merged).isForeign(old.mark("x"))).isFalse();
            assertThat(marks(old).isForeign(merged.mark("x"))).isTrue();
            assertThat(marks(old.restoredAt(1_000)).isForeign(merged.mark("x"))).isFalse();
        });
        assertThat(marks(merged).isForeign(new ClaimLineage("other", 0).mark("x")))
                .isTrue();
        assertThat(merged.with(second)).isEqualTo(merged);
    }

    @Test
    void lineage_outlastsALeaderOfAnOlderVersion() {
        assertThat(ClaimLineage.latest(List.of(founded.mark("a"), "plain"), "fresh"))
                .isEqualTo(founded);
    }

    private static ClaimMarks marks(ClaimLineage lineage) {
        return new ClaimMarks(lineage.mark("own"), List.of(lineage.mark("own")), false);
    }
}
