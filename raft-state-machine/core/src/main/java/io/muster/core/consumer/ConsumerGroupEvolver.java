package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord;

/** Applies the facts about consumer groups. */
final class ConsumerGroupEvolver {
    private ConsumerGroupEvolver() {}

    static ConsumerGroup evolve(ConsumerGroup group, ConsumerGroupRecord record) {
        return switch (record) {
            case ConsumerGroupRecord.CurrentSet set ->
                group.withMembers(group.members().with(set));
            case ConsumerGroupRecord.TargetSet(var memberId, var partitions) ->
                group.withMembers(group.members().withTarget(memberId, partitions));
            case ConsumerGroupRecord.GroupSet set -> group.withStatus(set);
            case ConsumerGroupRecord.MemberSet set ->
                group.withMembers(group.members().with(set));
            case ConsumerGroupRecord.MemberRemoved(var memberId) ->
                group.withMembers(group.members().without(memberId));
            case ConsumerGroupRecord.PatternResolved(var pattern, var topics) ->
                group.withMembers(group.members().withPattern(pattern, topics));
            case ConsumerGroupRecord.PatternForgotten(var pattern) ->
                group.withMembers(group.members().withoutPattern(pattern));
            case ConsumerGroupRecord.MigrationSet(var migration) -> group.withMigration(migration);
            case ConsumerGroupRecord.SubscriptionsSet set -> group.withSubscriptions(set);
            case ConsumerGroupRecord.PartitionCountsSet(var counts) -> group.withPartitionCounts(counts);
            case ConsumerGroupRecord.ReconciledSet set -> UnstoredSteps.apply(group, set);
        };
    }
}
