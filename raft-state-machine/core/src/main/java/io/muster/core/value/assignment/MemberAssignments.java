package io.muster.core.value.assignment;

/** A member's assignments in one form for all group types. A consumer's partitions are {@code active}, under their topics' names. */
public record MemberAssignments(TaskAssignment assigned, TaskAssignment pendingRevocation, TaskAssignment target) {}
