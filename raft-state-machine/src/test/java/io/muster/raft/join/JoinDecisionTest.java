package io.muster.raft.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.raft.join.JoinDecision.Copy;
import io.muster.raft.join.JoinDecision.Resume;
import io.muster.raft.join.JoinDecision.StartEmpty;
import io.muster.raft.join.JoinDecision.Wait;
import io.muster.raft.peer.PeerState;
import io.muster.raft.peer.PeerState.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JoinDecisionTest {
    private static final Set<String> OTHERS = Set.of("a", "b");

    @Test
    void aNodeWithoutOthers_founds() {
        assertThat(JoinDecision.of(Set.of(), Map.of())).isEqualTo(new StartEmpty(0));
    }

    @Test
    void allEmpty_found_withoutAVoteInATermThatOneOfThemHasSeen() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", new PeerState(Kind.FOLLOWS, 3, -1), "b", PeerState.NOTHING)))
                .isEqualTo(new StartEmpty(3));
    }

    @Test
    void aRestoredMember_isCopiedWithoutALeader_unlessAnotherHasEntries() {
        PeerState restored = new PeerState(Kind.RESTORED, 5, 80);

        assertThat(JoinDecision.of(OTHERS, Map.of("a", PeerState.NOTHING, "b", restored)))
                .isEqualTo(new Copy("b", 80, 5));
        assertThat(JoinDecision.of(OTHERS, Map.of("a", follower(6, 90), "b", restored)))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aSilentMember_isWaitedFor_whateverTheOthersSay() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", PeerState.NOTHING))).isEqualTo(new Wait("no answer of b"));
        assertThat(JoinDecision.of(OTHERS, Map.of("a", leader(4, 9)))).isEqualTo(new Wait("no answer of b"));
    }

    @Test
    void aLeaderOfTheHighestTerm_isCopied() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", leader(4, 9), "b", follower(4, 7))))
                .isEqualTo(new Copy("a", 9, 4));
    }

    @Test
    void aLeaderThatAnotherMemberIsBeyond_isNot_asThisNodeMayHaveVotedForThatOne() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", leader(4, 9), "b", follower(5, 7))))
                .isInstanceOf(Wait.class);
    }

    @Test
    void entriesWithoutALeader_areWaitedFor_andNothingIsFoundedBeside() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", follower(4, 0), "b", PeerState.NOTHING)))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aMemberThatPutItsDataAside_isNotEmpty() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", PeerState.NOTHING, "b", PeerState.LOST)))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aMemberThatHasLostItsVote_isWaitedFor_asThisNodeMayHaveVotedForIt() {
        assertThat(JoinDecision.of(OTHERS, Map.of("a", leader(4, 9), "b", voteLost(3, 7))))
                .isInstanceOf(Wait.class);
    }

    @Test
    void aLostVote_isGoneInTheHighestTermThatAnybodyNames() {
        assertThat(JoinDecision.ofLostVote(4, OTHERS, Map.of("a", leader(3, 9), "b", follower(6, 7))))
                .isEqualTo(new Resume(6));
        assertThat(JoinDecision.ofLostVote(7, OTHERS, Map.of("a", leader(3, 9), "b", follower(6, 7))))
                .isEqualTo(new Resume(7));
        assertThat(JoinDecision.ofLostVote(4, OTHERS, Map.of("a", leader(4, 9))))
                .isEqualTo(new Wait("no answer of b"));
        assertThat(JoinDecision.ofLostVote(4, Set.of(), Map.of())).isEqualTo(new Resume(4));
    }

    @Test
    void aLostVote_whileAnotherHasForgottenItsOwn_isGoneInEveryTermThatCanHaveBeen() {
        for (PeerState other : List.of(voteLost(3, 7), PeerState.NOTHING, PeerState.LOST)) {
            assertThat(JoinDecision.ofLostVote(4, OTHERS, Map.of("a", other, "b", follower(6, 7))))
                    .isEqualTo(new Resume(6 + JoinDecision.FORGOTTEN_TERMS));
        }
    }

    private static PeerState voteLost(long term, long lastIndex) {
        return new PeerState(Kind.VOTE_LOST, term, lastIndex);
    }

    private static PeerState leader(long term, long lastIndex) {
        return new PeerState(Kind.LEADS, term, lastIndex);
    }

    private static PeerState follower(long term, long lastIndex) {
        return new PeerState(Kind.FOLLOWS, term, lastIndex);
    }
}
