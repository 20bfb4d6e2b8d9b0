package io.muster.admin.steering;

import static io.muster.admin.call.CallThreads.await;

import io.muster.admin.call.CallDeadlines;
import io.muster.core.collection.Partitions;
import io.muster.core.group.OwnOffsets;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.Response;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import io.muster.runtime.port.BrokerOperations;
import io.muster.session.LocalShards;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Commits offsets for partitions that have none, while the members keep them. An exclusive admission keeps the members' commits out
 * between the check and the commit, so none is overwritten. A failure has a message for the operator.
 *
 * <p>It keeps the rules of {@link OwnOffsets}, but asks for its admission as a gateway does, because the group may have no claim.
 */
public record FirstCommits(LocalShards shards, BrokerOperations brokers) {
    /** The brokers accept it while the group is empty. */
    private static final ClaimIdentity WITHOUT_CLAIM = new ClaimIdentity("", -1);

    /** Returns what it has committed. It tries twice, because a member that has waited too long fences the commit. */
    List<OffsetMove> commit(String groupId, Map<TopicPartition, Long> offsets) {
        if (offsets.isEmpty()) {
            return List.of();
        }
        try {
            return attempt(groupId, offsets);
        } catch (RuntimeException _) {
            return attempt(groupId, offsets);
        }
    }

    /** The admission must be settled even if the call ends. So this joins the admission and the commit, which no interrupt cuts short. */
    private List<OffsetMove> attempt(String groupId, Map<TopicPartition, Long> offsets) {
        CallDeadlines.requireNotCancelled();
        CommitCommand.Admit admit =
                CommitCommand.Admit.exclusive(groupId, UUID.randomUUID().toString(), offsets.keySet());
        ClaimIdentity identity = identityOf(shards.submit(admit).join());
        boolean mayStillBeStored = false;
        try {
            List<OffsetMove> moves = stillAbsent(groupId, offsets);
            if (!moves.isEmpty()) {
                BrokerOperation commit = new BrokerOperation.SetOffsets(identity, moves, true);
                BrokerOutcome outcome = brokers.ask(groupId, commit).join();
                mayStillBeStored = OwnOffsets.mayStillBeStored(commit, outcome);
                throwIfFailed(outcome);
            }
            return moves;
        } finally {
            if (!mayStillBeStored) {
                var _ = shards.submit(new CommitCommand.Settled(groupId, admit.admissionId(), false));
            }
        }
    }

    private static ClaimIdentity identityOf(Response response) {
        return switch (response) {
            case Response.CommitAdmitted admitted -> admitted.identity();
            case Response.CommitRefused refused when !refused.claimed() -> WITHOUT_CLAIM;
            default -> throw new IllegalStateException("the group cannot take a commit now");
        };
    }

    private List<OffsetMove> stillAbsent(String groupId, Map<TopicPartition, Long> offsets) {
        Map<String, List<Integer>> numbers = offsets.keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        return read(groupId, BrokerOperation.ReadOffsets.stable(PartitionScope.of(Partitions.copyOf(numbers)))).stream()
                .filter(PartitionOffsets::lacksUsableCommit)
                .map(each -> new OffsetMove(
                        each.topic(),
                        each.partition(),
                        each.committed(),
                        offsets.getOrDefault(new TopicPartition(each.topic(), each.partition()), each.earliest())))
                .toList();
    }

    List<PartitionOffsets> read(String groupId, BrokerOperation.ReadOffsets read) {
        BrokerOutcome outcome = await(brokers.ask(groupId, read));
        throwIfFailed(outcome);
        return ((BrokerOutcome.OffsetsRead) outcome).partitions();
    }

    private static void throwIfFailed(BrokerOutcome outcome) {
        if (outcome instanceof BrokerOutcome.OffsetsRefused refused) {
            throw new IllegalStateException(refused.detail());
        }
        if (outcome instanceof BrokerOutcome.Unavailable unavailable) {
            throw new IllegalStateException(unavailable.detail());
        }
    }
}
