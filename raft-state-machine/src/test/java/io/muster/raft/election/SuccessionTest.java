package io.muster.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.raft.peer.MemberView;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;

final class SuccessionTest {
    private static final List<String> FIVE = List.of("e", "d", "c", "b", "a");
    private static final MemberView DEAD = new MemberView(7, true, TermIndex.valueOf(7, 10), false);

    private final Succession succession = Succession.of(0, FIVE);

    @Test
    void candidate_amongEqualLogs_dependsOnTheShard() {
        Map<String, MemberView> views = Map.of("b", DEAD, "c", DEAD, "d", DEAD);

        assertThat(succession.candidate(7, views)).contains("b");
        assertThat(Succession.of(2, FIVE).candidate(7, views)).contains("c");
    }

    @Test
    void candidate_hasTheLatestTermFirst_andThenTheHighestIndex() {
        MemberView older = new MemberView(7, true, TermIndex.valueOf(6, 50), false);
        MemberView longer = new MemberView(7, true, TermIndex.valueOf(7, 11), false);

        assertThat(succession.candidate(7, Map.of("b", older, "c", DEAD, "d", longer)))
                .contains("d");
    }

    @Test
    void candidate_isAStuckMember_onlyIfItsLogIsTheLongest() {
        MemberView stuck = new MemberView(7, true, DEAD.lastEntry(), true);
        MemberView stuckAndLonger = new MemberView(7, true, TermIndex.valueOf(7, 11), true);

        assertThat(succession.candidate(7, Map.of("b", stuck, "c", DEAD, "d", DEAD)))
                .contains("c");
        assertThat(succession.candidate(7, Map.of("b", stuckAndLonger, "c", DEAD, "d", DEAD)))
                .contains("b");
    }

    @Test
    void candidate_withoutAMajority_isNobody() {
        assertThat(succession.candidate(7, Map.of("b", DEAD, "c", DEAD))).isEmpty();
    }

    @Test
    void candidate_whenOneMemberDisagrees_isNobody() {
        MemberView hearsLeader = new MemberView(7, false, DEAD.lastEntry(), false);
        MemberView laterTerm = new MemberView(8, true, DEAD.lastEntry(), false);

        assertThat(succession.candidate(7, Map.of("b", DEAD, "c", DEAD, "d", DEAD, "e", hearsLeader)))
                .isEmpty();
        assertThat(succession.candidate(7, Map.of("b", DEAD, "c", DEAD, "d", DEAD, "e", laterTerm)))
                .isEmpty();
    }
}
