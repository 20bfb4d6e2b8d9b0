package io.muster.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.soak.DirectClient.ClaimStage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionFactory;

/**
 * A group from its first heartbeat to its first commit (ADR 5). The commit must succeed in the end, but only under the
 * claim, and it must not overwrite the offset of a client that reached the broker before the claim.
 */
final class NewGroup {
    /** Longer than a round's faults and the restarts after them. */
    static final Duration LIMIT = Duration.ofMinutes(3);

    private static final long OFFSET_OF_OTHERS = 1_000;

    /** What happens between the member's first assignment and its first commit. */
    enum Story {
        NOTHING,
        JOIN_BEGINS,
        JOIN_ENDS,
        OCCUPANT_COMES,
        OFFSET_IS_RESET
    }

    private final String id;
    private final SoleMember member;
    private final DirectClient direct;
    private final List<Situation> reached = new ArrayList<>();
    private long committedByOthers;

    NewGroup(String id, SoleMember member, DirectClient direct) {
        this.id = id;
        this.member = member;
        this.direct = direct;
    }

    /** Returns the situations that the group went through: the claim may be quicker than the story. */
    List<Situation> play(Story story, Runnable onServed) {
        try (member) {
            heartbeatUntil("is served", member::isReading);
            if (direct.claim() == ClaimStage.ABSENT) {
                reached.add(Situation.SERVED_BEFORE_THE_JOIN);
            }
            onServed.run();
            switch (story) {
                case NOTHING -> {}
                case JOIN_BEGINS -> heartbeatUntil("is being claimed", () -> direct.claim() != ClaimStage.ABSENT);
                case JOIN_ENDS -> heartbeatUntil("is claimed", () -> direct.claim() == ClaimStage.HELD);
                case OCCUPANT_COMES -> occupy();
                case OFFSET_IS_RESET -> resetOffset();
            }
            commit();
        }
        return reached;
    }

    private void occupy() {
        if (!direct.joinAndCommit(OFFSET_OF_OTHERS)) {
            return;
        }
        committedByOthers = OFFSET_OF_OTHERS;
        heartbeatUntil("gives way to its occupant", () -> {
            assertThat(member.commit()).as("%s commits beside its occupant", id).isFalse();
            return !member.isReading();
        });
        reached.add(Situation.JOIN_FOUND_AN_OCCUPANT);
        direct.leave();
    }

    private void resetOffset() {
        if (direct.commitWithoutMember(OFFSET_OF_OTHERS)) {
            committedByOthers = OFFSET_OF_OTHERS;
            reached.add(Situation.JOIN_FOUND_NEW_OFFSETS);
        }
    }

    private void commit() {
        if (committedByOthers == 0) {
            reached.add(
                    switch (direct.claim()) {
                        case ABSENT -> Situation.COMMIT_BEFORE_THE_JOIN;
                        case JOINING -> Situation.COMMIT_DURING_THE_JOIN;
                        case HELD -> Situation.COMMIT_AFTER_THE_JOIN;
                    });
        }
        if (!member.commit()) {
            heartbeatUntil("commits", member::commit);
        }
        assertThat(direct.committed())
                .as("the offset of %s", id)
                .isEqualTo(member.position())
                .isGreaterThan(committedByOthers);
        // A broker that was killed has forgotten a provisional member.
        heartbeatUntil("is claimed after a commit", () -> direct.claim() != ClaimStage.ABSENT);
    }

    private void heartbeatUntil(String what, BooleanSupplier condition) {
        polling(id + " " + what).until(() -> {
            member.heartbeat();
            return condition.getAsBoolean();
        });
    }

    static ConditionFactory polling(String what) {
        return await(what)
                .atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }
}
