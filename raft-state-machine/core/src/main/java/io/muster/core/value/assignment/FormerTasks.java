package io.muster.core.value.assignment;

/**
 * The tasks that a Streams member held when it left its group.
 *
 * @param leftAtEpoch the group epoch at that time
 * @param topologyVersion the version that the member ran; 0 unless Muster has numbered several
 */
public record FormerTasks(TaskAssignment tasks, int leftAtEpoch, int topologyVersion) {
    /** The tasks of a member of the first version. */
    public FormerTasks(TaskAssignment tasks, int leftAtEpoch) {
        this(tasks, leftAtEpoch, 0);
    }

    public FormerTasks withTasks(TaskAssignment next) {
        return new FormerTasks(next, leftAtEpoch, topologyVersion);
    }
}
