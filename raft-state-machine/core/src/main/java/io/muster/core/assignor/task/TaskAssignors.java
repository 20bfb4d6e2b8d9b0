package io.muster.core.assignor.task;

import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.assignment.AssignorChoice;
import io.muster.core.value.assignment.AssignorException;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.List;
import java.util.SortedMap;

/** Finds task assignors. */
public final class TaskAssignors {
    private static final List<TaskAssignor> ALL = List.of(new StickyTaskAssignor(), new HighlyAvailableTaskAssignor());

    /** Those that a node offers unless its configuration names others. */
    public static final AssignorChoice<TaskAssignor> BUILT_IN = new AssignorChoice<>(ALL, ALL, Missing::new);

    private TaskAssignors() {}

    public static AssignorChoice<TaskAssignor> of(CoordinatorConfig config) {
        return BUILT_IN.offering(config.onlyStreams().assignors(), TaskAssignor.class);
    }

    private record Missing(String name) implements TaskAssignor {
        @Override
        public boolean isCustom() {
            return true;
        }

        @Override
        public boolean followsLag() {
            return false;
        }

        @Override
        public SortedMap<String, TaskAssignment> assign(Tasks tasks) {
            throw AssignorException.notLoaded();
        }
    }
}
