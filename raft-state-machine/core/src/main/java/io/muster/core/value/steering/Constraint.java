package io.muster.core.value.steering;

import io.muster.core.collection.SafeCopies;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What an operator demands of a group's target assignment, whichever assignor runs (ADR 23).
 *
 * @param id unique within the group
 * @param scope the partitions that nobody may read; none for a drain
 * @param except the part of the scope that has been resumed
 * @param memberIds the members that are to have no work; none for a pause
 */
public record Constraint(
        long id, Kind kind, PartitionScope scope, PartitionScope except, SortedSet<String> memberIds, Terms terms) {
    public Constraint {
        memberIds = SafeCopies.sortedSetOf(memberIds);
    }

    /** The stored format uses these names. */
    public enum Kind {
        PAUSE,
        /** A pause that belongs to a seek, and that only the seek ends. */
        SEEK,
        DRAIN,
        /** Keeps all work from hung members that were removed. They need not be in the group. */
        QUARANTINE,
        /** A pause that takes a stalled partition from its member, and ends once the member has given it up. */
        REPAIR
    }

    /**
     * Who set it, and until when.
     *
     * @param sinceMillis milliseconds since 1970
     * @param durationMillis 0 if it lasts until it is ended
     */
    public record Terms(String setBy, long sinceMillis, long durationMillis, String note) {
        public boolean isBounded() {
            return durationMillis > 0;
        }

        /** Milliseconds since 1970. Only for bounded terms. */
        public long untilMillis() {
            return sinceMillis + durationMillis;
        }
    }

    public static Constraint onPartitions(long id, Kind kind, PartitionScope scope, Terms terms) {
        return new Constraint(id, kind, scope, PartitionScope.NONE, new TreeSet<>(), terms);
    }

    public static Constraint onMembers(long id, SortedSet<String> memberIds, Terms terms) {
        return new Constraint(id, Kind.DRAIN, PartitionScope.NONE, PartitionScope.NONE, memberIds, terms);
    }

    public static Constraint quarantine(long id, SortedSet<String> memberIds, Terms terms) {
        return new Constraint(id, Kind.QUARANTINE, PartitionScope.NONE, PartitionScope.NONE, memberIds, terms);
    }

    public boolean isPause() {
        return kind == Kind.PAUSE || kind == Kind.SEEK || kind == Kind.REPAIR;
    }

    public boolean isDrain() {
        return kind == Kind.DRAIN;
    }

    /** Whether it pauses this partition. */
    public boolean covers(String topic, int partition) {
        return scope.contains(topic, partition) && !except.contains(topic, partition);
    }

    /** Whether nothing is left that it constrains. */
    public boolean isVoid() {
        return scope.isEmpty() && memberIds.isEmpty();
    }

    public Constraint without(PartitionScope resumed) {
        PartitionScope left = scope.withoutContained(resumed);
        return new Constraint(id, kind, left, except.plus(resumed).within(left), memberIds, terms);
    }

    public Constraint withoutMembers(Set<String> ids) {
        SortedSet<String> left = new TreeSet<>(memberIds);
        left.removeIf(ids::contains);
        return new Constraint(id, kind, scope, except, left, terms);
    }

    /** The partitions that it pauses, as in {@code topic orders except orders-3}. */
    public String partitionsText() {
        return scope.text() + (except.isEmpty() ? "" : " except " + except.text());
    }
}
