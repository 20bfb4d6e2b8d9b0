package io.muster.core.streams.state;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsHeartbeat;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps track of the member epoch since which a member has held each active task, for commits under an older epoch (KIP-1251). */
public final class TaskEpochs {
    private TaskEpochs() {}

    /** The member's next record, with the epochs of its tasks. A step that changes nothing else returns the record that it has. */
    public static CurrentSet afterStep(CurrentSet before, CurrentSet after) {
        return withoutEpochs(after).equals(withoutEpochs(before)) ? before : withEpochs(before, after);
    }

    /**
     * The record of a member that rejoins, or of a static member's successor. In another topology the same task may read other topics,
     * so its epoch starts again.
     */
    public static CurrentSet afterJoin(StreamsHeartbeat join, StreamsMember before, CurrentSet after) {
        return Objects.requireNonNull(join.topology()).epoch()
                        == before.profile().topologyEpoch()
                ? afterStep(before.current(), after)
                : withEpochs(withoutEpochs(before.current()), after);
    }

    /**
     * The active tasks that the member has held without a break since this epoch. A record without epochs covers
     * only the previous one: nobody else can have had one of the member's tasks within a single step.
     */
    static Partitions<String> heldSince(StreamsMember member, int epoch) {
        CurrentSet current = member.current();
        if (!current.heldSince().isEmpty()) {
            return Partitions.union(current.heldSince().headMap(epoch + 1).values());
        }
        int previous = current.previousMemberEpoch();
        return previous > 0 && epoch >= previous ? member.held().active() : Partitions.none();
    }

    /** A task that was pending revocation has been given up, so it counts as new if it comes back. */
    private static CurrentSet withEpochs(CurrentSet before, CurrentSet after) {
        Partitions<String> held =
                after.assigned().active().plus(after.pendingRevocation().active());
        Partitions<String> kept = held.intersect(before.assigned().active());
        CurrentSet known = before.heldSince().isEmpty() ? asOfItsEpoch(before, after) : before;
        SortedMap<Integer, Partitions<String>> since = known.heldSinceOf(kept);
        Partitions<String> given = held.minus(kept);
        if (!given.isEmpty()) {
            since.merge(after.memberEpoch(), given, Partitions::plus);
        }
        return after.withHeldSince(since);
    }

    /** Dates the tasks of a record without epochs. Those of a returning static member wait until it has an epoch again. */
    private static CurrentSet asOfItsEpoch(CurrentSet before, CurrentSet after) {
        int epoch = before.memberEpoch() > 0 ? before.memberEpoch() : after.memberEpoch();
        SortedMap<Integer, Partitions<String>> since = new TreeMap<>();
        if (epoch > 0) {
            since.put(epoch, before.assigned().active());
        }
        return before.withHeldSince(since);
    }

    private static CurrentSet withoutEpochs(CurrentSet set) {
        return set.withHeldSince(Collections.emptySortedMap());
    }
}
