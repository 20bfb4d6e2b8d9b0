package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table in {@link ClaimPhase}'s comment, row by row. Each question gets a story of its own, as asking may change the phase. */
class ClaimPhaseTest {
    private static final ClaimIdentity CLAIM = new ClaimIdentity("claim", 1);

    @ParameterizedTest
    @CsvSource({
        "UNCLAIMED, false, false, refused,  true",
        "JOINING,   false, false, waits,    true",
        "DEFERRED,  true,  true,  waits,    true",
        "LOCKED,    true,  true,  waits,    true",
        "INHERITED, true,  false, waits,    true",
        "HELD,      true,  true,  admitted, true",
        "FENCING,   true,  true,  waits,    true",
        "LEAVING,   false, false, waits,    true",
        "SUSPENDED, false, false, waits,    true",
        "LOST,      false, false, waits,    true",
        "EXPOSED,   false, false, waits,    false"
    })
    void phase_allowsWhatItsRowSays(ClaimPhase phase, boolean joins, boolean handsOver, String commit, boolean keeps) {
        assertThat(in(phase).join(true)).as("joins").isEqualTo(joins);
        assertThat(in(phase).mayHandOver(P0, "b")).as("hand-overs").isEqualTo(handsOver);
        assertThat(fateOf(in(phase).accept(commit("c", "", P0)))).isEqualTo(commit);
        assertThat(in(phase).mayKeep()).as("members keep their partitions").isEqualTo(keeps);
    }

    private static String fateOf(Decision decision) {
        if (decision.replies().isEmpty()) {
            return "waits";
        }
        return decision.replies().get(0).response() instanceof Response.CommitAdmitted ? "admitted" : "refused";
    }

    private static ClaimStory in(ClaimPhase phase) {
        ClaimStory story = switch (phase) {
            case UNCLAIMED -> new ClaimStory();
            case JOINING -> after(ClaimPhase.UNCLAIMED, before -> before.join(true));
            case DEFERRED -> after(ClaimPhase.JOINING, new BrokerOutcome.Vacant(OffsetsDigest.EMPTY));
            case LOCKED -> after(ClaimPhase.JOINING, new BrokerOutcome.Locked());
            case HELD -> new ClaimStory().heldAs(CLAIM, "a");
            case INHERITED -> after(ClaimPhase.HELD, ClaimStory::newLeader);
            case FENCING ->
                after(ClaimPhase.HELD, before -> {
                    before.accept(commit("refused", "a", P0));
                    before.accept(new CommitCommand.Settled("g", "refused", true));
                });
            case LEAVING -> after(ClaimPhase.HELD, before -> before.admitsDelete("d", true));
            case SUSPENDED -> after(ClaimPhase.LEAVING, new BrokerOutcome.Left());
            case LOST -> after(ClaimPhase.FENCING, new BrokerOutcome.Lost("replaced", false));
            case EXPOSED -> after(ClaimPhase.LOST, new BrokerOutcome.Lost("gone", true));
        };
        assertThat(ClaimPhase.of(story.group(), story.memory())).isEqualTo(phase);
        return story;
    }

    private static ClaimStory after(ClaimPhase phase, BrokerOutcome outcome) {
        return after(phase, story -> story.report(outcome));
    }

    private static ClaimStory after(ClaimPhase phase, Consumer<ClaimStory> step) {
        ClaimStory story = in(phase);
        step.accept(story);
        return story;
    }
}
