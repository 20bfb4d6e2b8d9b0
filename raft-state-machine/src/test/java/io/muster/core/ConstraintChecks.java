package io.muster.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.report.ConstraintReport;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.value.steering.Constraints;
import io.muster.rpc.proto.AdminWire.ConstraintProgress;
import io.muster.rpc.proto.AdminWire.ListConstraintsResponse;
import java.util.List;
import java.util.function.BiFunction;

/** What must hold of a group with pauses and drains. */
public final class ConstraintChecks {
    private ConstraintChecks() {}

    /**
     * Holds after every decision.
     *
     * @param topicsOf the topics that a member reads under a key of its assignment
     */
    public static void targetsFollowPauses(Group group, BiFunction<String, String, List<String>> topicsOf) {
        Constraints constraints = group.constraints();
        for (GroupMember member : group.typed().members().all()) {
            member.assignments(group)
                    .target()
                    .active()
                    .forEach((key, partition) -> assertThat(topicsOf.apply(member.id(), key))
                            .as("%s:%d in the target of %s", key, partition, member.id())
                            .noneMatch(topic -> has(group, topic, partition) && constraints.pauses(topic, partition)));
        }
        assertThat(constraints.hasPauses() || constraints.parked().isEmpty())
                .as("only a pause parks work")
                .isTrue();
        assertThat(constraints.parked().keys())
                .allMatch(id -> group.typed().find(id).isPresent());
        assertThat(constraints.draining()).allMatch(id -> group.typed().find(id).isPresent());
    }

    private static boolean has(Group group, String topic, int partition) {
        return !group.topicBasis().containsKey(topic)
                || partition < group.topicBasis().get(topic).partitions();
    }

    /** Holds once the group has come to rest. */
    public static void membersHaveFollowed(GroupStory story) {
        assertThat(ConstraintReport.list(story.snapshot())
                        .map(ListConstraintsResponse::getConstraintsList)
                        .orElse(List.of()))
                .noneMatch(progress -> progress.getState() == ConstraintProgress.State.STATE_UNDER_WAY);
    }
}
