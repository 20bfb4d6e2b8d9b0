package io.muster.core.value.assignment;

import io.muster.core.collection.Partitions;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;

/** The tasks of one Streams member, by role. */
public record TaskAssignment(Partitions<String> active, Partitions<String> standby, Partitions<String> warmup) {
    public static final TaskAssignment EMPTY =
            new TaskAssignment(Partitions.none(), Partitions.none(), Partitions.none());

    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty() && warmup.isEmpty();
    }

    /** The tasks, whatever their role. */
    public Partitions<String> all() {
        return active.plus(standby).plus(warmup);
    }

    /** The number of tasks, counted once for each role. */
    public long size() {
        return (long) active.size() + standby.size() + warmup.size();
    }

    public TaskAssignment plus(TaskAssignment other) {
        return combine(other, Partitions::plus);
    }

    public TaskAssignment minus(TaskAssignment other) {
        return combine(other, Partitions::minus);
    }

    public TaskAssignment intersect(TaskAssignment other) {
        return combine(other, Partitions::intersect);
    }

    /** The tasks that pass a test of their subtopology id and partition number, each in its role. */
    public TaskAssignment filter(BiPredicate<String, Integer> keep) {
        return new TaskAssignment(active.filter(keep), standby.filter(keep), warmup.filter(keep));
    }

    private TaskAssignment combine(TaskAssignment other, BinaryOperator<Partitions<String>> operator) {
        return new TaskAssignment(
                operator.apply(active, other.active),
                operator.apply(standby, other.standby),
                operator.apply(warmup, other.warmup));
    }
}
