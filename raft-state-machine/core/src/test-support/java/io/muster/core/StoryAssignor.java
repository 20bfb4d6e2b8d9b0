package io.muster.core;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.assignor.task.TaskAssignors;
import io.muster.core.collection.Partitions;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.assignment.AssignorException;
import io.muster.core.value.assignment.AssignorFailure.Reason;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/** The custom assignor of the stories, named {@code own}. It assigns as the default one does, unless it is told to fail. */
public final class StoryAssignor implements PartitionAssignor, TaskAssignor {
    private Optional<Reason> failure = Optional.empty();

    /** @param how {@code works}, or a {@link Reason} */
    public void behave(String how) {
        failure = how.equals("works") ? Optional.empty() : Optional.of(Reason.valueOf(how));
    }

    /** It comes after the default assignors. */
    CoordinatorConfig addedTo(CoordinatorConfig config) {
        return ChangedConfigs.withAssignors(
                config,
                List.of(PartitionAssignors.BUILT_IN.standard(), this),
                List.of(TaskAssignors.BUILT_IN.standard(), this));
    }

    @Override
    public String name() {
        return "own";
    }

    @Override
    public boolean isCustom() {
        return true;
    }

    @Override
    public boolean followsLag() {
        return false;
    }

    @Override
    public SortedMap<String, Partitions<UUID>> assign(
            SortedMap<String, PartitionAssignor.Member> members, SortedMap<UUID, Topic> topics) {
        failIfTold();
        return PartitionAssignors.BUILT_IN.standard().assign(members, topics);
    }

    @Override
    public SortedMap<String, TaskAssignment> assign(Tasks tasks) {
        failIfTold();
        return TaskAssignors.BUILT_IN.standard().assign(tasks);
    }

    private void failIfTold() {
        if (failure.isPresent()) {
            throw new AssignorException(failure.get(), "was made to fail");
        }
    }
}
