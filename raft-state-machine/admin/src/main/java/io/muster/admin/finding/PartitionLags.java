package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.admin.facts.Phrases;
import io.muster.core.state.HistoryMessages;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The partitions that one finding is about. The list is never empty. */
public record PartitionLags(List<PartitionLag> all) {
    public static Optional<PartitionLags> where(GroupLagResponse lag, Predicate<PartitionLag> test) {
        List<PartitionLag> found = lag.getPartitionsList().stream().filter(test).toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(new PartitionLags(found));
    }

    static Optional<PartitionLags> with(GroupLagResponse lag, PartitionLag.Progress progress) {
        return where(lag, each -> each.getProgress() == progress);
    }

    public String names() {
        return HistoryMessages.abbreviated(all.stream().map(Phrases::partition).toList());
    }

    String records(ToLongFunction<PartitionLag> number) {
        return Phrases.count(all.stream().mapToLong(number).sum(), "record");
    }

    public long stalledSinceMillis() {
        return all.stream().mapToLong(PartitionLag::getStalledSinceMillis).min().orElseThrow();
    }

    List<String> owners() {
        return FindingKind.limited(all.stream()
                .map(PartitionLag::getMemberId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList());
    }
}
