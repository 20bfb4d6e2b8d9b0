package io.muster.core.value.assignment;

/**
 * The tasks that a Streams member held when it left its group.
 *
 * @param leftAtEpoch the group epoch at that time
 * @param topologyVersion the version that the member ran; 0 unless Muster has numbered several
 */
public record FormerTasks(TaskAssignment tasks, int leftAtEpoch, int topologyVersion) {
    public FormerTasks withTasks(TaskAssignment next) {
        return new FormerTasks(next, leftAtEpoch, topologyVersion);
    }
}
