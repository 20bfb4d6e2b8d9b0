package io.muster.core.value.steering;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.value.assignment.MemberAssignments;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The constraints on a group's target assignment (ADR 23).
 *
 * @param parked by member id, the partitions or active tasks that the assignor gave the member and that a pause keeps out of its target; in
 *     the form of {@link MemberAssignments}
 */
public record Constraints(PersistentMap<Long, Constraint> byId, PersistentMap<String, Partitions<String>> parked) {
    public static final Constraints NONE = new Constraints(PersistentMap.empty(), PersistentMap.empty());

    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Oldest first. */
    public List<Constraint> all() {
        return byId.values();
    }

    public List<Constraint> ofKind(Constraint.Kind kind) {
        return all().stream().filter(constraint -> constraint.kind() == kind).toList();
    }

    public boolean hasPauses() {
        return !isEmpty() && all().stream().anyMatch(Constraint::isPause);
    }

    public boolean hasDrains() {
        return !isEmpty() && all().stream().anyMatch(Constraint::isDrain);
    }

    /** For many partitions, use {@link #paused}. */
    public boolean pauses(String topic, int partition) {
        return paused().test(topic, partition);
    }

    /** Tests, by topic name and partition number, whether a partition is paused. */
    public BiPredicate<String, Integer> paused() {
        List<Constraint> all = all();
        return (topic, partition) -> {
            for (Constraint constraint : all) {
                if (constraint.covers(topic, partition)) {
                    return true;
                }
            }
            return false;
        };
    }

    /** The ids of the members that are to have no work. */
    public SortedSet<String> draining() {
        return membersOf(Constraint.Kind.DRAIN);
    }

    /** The ids that get no work, even if no other member can take it. */
    public SortedSet<String> quarantined() {
        return membersOf(Constraint.Kind.QUARANTINE);
    }

    private SortedSet<String> membersOf(Constraint.Kind kind) {
        SortedSet<String> ids = new TreeSet<>();
        ofKind(kind).forEach(constraint -> ids.addAll(constraint.memberIds()));
        return ids;
    }

    public Partitions<String> parkedOf(String memberId) {
        return parked.find(memberId).orElse(Partitions.none());
    }

    /** The member's target as the assignor gave it. A parked task is a standby in the stored one. */
    public TaskAssignment wholeTarget(String memberId, TaskAssignment target) {
        Partitions<String> own = parkedOf(memberId);
        return own.isEmpty()
                ? target
                : new TaskAssignment(target.active().plus(own), target.standby().minus(own), target.warmup());
    }

    public Constraints with(Constraint constraint) {
        return new Constraints(byId.with(constraint.id(), constraint), parked);
    }

    public Constraints without(long id) {
        return new Constraints(byId.without(id), parked);
    }

    public Constraints withParked(String memberId, Partitions<String> work) {
        return new Constraints(byId, work.isEmpty() ? parked.without(memberId) : parked.with(memberId, work));
    }
}
