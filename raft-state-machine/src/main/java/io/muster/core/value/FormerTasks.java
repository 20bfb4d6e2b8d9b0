package io.muster.core.value;

/**
 * The tasks that a Streams member held when it left its group.
 *
 * @param leftAtEpoch the group epoch at that time
 */
public record FormerTasks(TaskAssignment tasks, int leftAtEpoch) {}
