package io.muster.core.seek;

import io.muster.core.message.BrokerOutcome;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PrecedingRecords;
import io.muster.core.value.steering.SeekGuard.ExpectedOffset;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a seek does, given the brokers' offsets. The plan that counts is the one made after the fence.
 *
 * @param text why it does not move, or what a skip drops; may be empty
 */
public record SeekPlan(Action action, List<OffsetMove> moves, String text) {
    public enum Action {
        MOVE,
        /** The group is past the record to skip. */
        NOTHING,
        /** The skip would drop more records than the operator has allowed. */
        ASK,
        REFUSE
    }

    public SeekPlan {
        moves = List.copyOf(moves);
    }

    public static SeekPlan of(SeekRequest request, BrokerOutcome.OffsetsRead read) {
        return request.isSkip() ? ofSkip(request, read) : ofSeek(request, read.partitions());
    }

    private static SeekPlan ofSeek(SeekRequest request, List<PartitionOffsets> partitions) {
        Set<ExpectedOffset> expected = new HashSet<>(request.guard().expected());
        List<String> changed = partitions.stream()
                .filter(each -> !expected.isEmpty()
                        && !expected.contains(new ExpectedOffset(each.topic(), each.partition(), each.committed())))
                .map(each -> name(each)
                        + (each.committed() == PartitionOffsets.NONE ? " has none" : " is at " + each.committed()))
                .toList();
        if (!changed.isEmpty()) {
            return refuse("The committed offsets are not the expected ones: " + HistoryMessages.abbreviated(changed)
                    + ". Preview again. If the group keeps reading, pause the partitions first.");
        }
        SeekPosition position = request.position();
        for (PartitionOffsets each : partitions) {
            if (position.kind() == SeekPosition.Kind.SHIFT && each.committed() == PartitionOffsets.NONE) {
                return refuse("The group has no committed offset for " + name(each)
                        + " to shift from. Seek to an offset instead.");
            }
        }
        return new SeekPlan(Action.MOVE, partitions.stream().map(position::move).toList(), "");
    }

    private static SeekPlan ofSkip(SeekRequest request, BrokerOutcome.OffsetsRead read) {
        PartitionOffsets log = read.partitions().get(0);
        long offset = request.position().value();
        String absent = name(log) + " has no record at offset " + offset + ": ";
        if (offset >= log.end()) {
            return refuse(absent + "its end offset is " + log.end() + ".");
        }
        if (log.committed() > offset) {
            return new SeekPlan(
                    Action.NOTHING,
                    List.of(),
                    "The group is already past that record: " + name(log) + " is at " + log.committed()
                            + ". If the application still hangs, kill it and start it again:"
                            + " a consumer that closes may commit records that it has not handled.");
        }
        if (offset < log.earliest()) {
            return refuse(absent + "its log starts at " + log.earliest() + ".");
        }
        PrecedingRecords preceding =
                read.preceding().orElseGet(() -> new PrecedingRecords(0, 0, offset - log.firstUncommitted(), false));
        if (preceding.targetAbsent()) {
            return refuse(absent + "it is a transaction marker, or compaction has removed the record.");
        }
        List<OffsetMove> moves = List.of(request.position().move(log));
        String dropped = "the record at offset " + offset + " and " + describe(preceding);
        if (preceding.atMost() <= request.guard().maxPreceding()) {
            return new SeekPlan(Action.MOVE, moves, "The skip drops " + dropped);
        }
        return new SeekPlan(
                Action.ASK,
                moves,
                "The skip would drop " + dropped
                        + " To keep the earlier records, let the application commit after each record"
                        + " (Streams: commit.interval.ms=0 and max.poll.records=1), and skip again."
                        + " To drop them, add --drop-preceding " + preceding.atMost() + ".");
    }

    private static String describe(PrecedingRecords preceding) {
        String text =
                preceding.atMost() == 0 ? "no other." : count(preceding.atMost(), "uncommitted record") + " before it.";
        if (preceding.unchecked() > 0) {
            text = "up to " + text + " Muster could not check " + count(preceding.unchecked(), "offset")
                    + (preceding.throttled()
                            ? " in time, because a broker's quota throttles its fetches. A longer --timeout checks more."
                            : ", because a transaction is open or there is too much to read.");
        }
        return preceding.aborted() == 0
                ? text
                : text + " A read_uncommitted consumer also misses " + count(preceding.aborted(), "aborted record")
                        + ".";
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static String name(PartitionOffsets partition) {
        return partition.topic() + "-" + partition.partition();
    }

    private static SeekPlan refuse(String why) {
        return new SeekPlan(Action.REFUSE, List.of(), why);
    }
}
