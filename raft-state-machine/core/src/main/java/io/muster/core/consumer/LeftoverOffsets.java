package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Effect;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.DeletedTopics;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupType;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionScope;
import java.util.List;
import java.util.Optional;

/**
 * Corrects the offsets that members have committed for a deleted topic before its successor was noticed. One beyond the new topic's end
 * cannot be that topic's. The partitions get no owner meanwhile, so a failure ends the check and leaves the offsets as Kafka would.
 */
public record LeftoverOffsets(ClaimRules claims, GroupDraft draft) {
    /** Leaves time for a new leader's fence. Members that commit without a pause could keep the check from ending. */
    private static final long TIMEOUT_MILLIS = 10_000;

    /** Reads the offsets once no commit of them is in flight. Called at the end of each decision, before the claim concludes. */
    public void advance() {
        Partitions<String> unchecked = state().unchecked();
        if (unchecked.isEmpty()) {
            return;
        }
        if (!draft.group().is(GroupType.CONSUMER)
                || draft.group().isSeeking()
                || !draft.clock().isBefore(state().uncheckedSinceMillis() + TIMEOUT_MILLIS)
                || draft.context().featureLevel() < FeatureLevel.SEEKS) {
            remember(Partitions.none(), Optional.empty());
        } else if (state().check().isEmpty()
                && claims.awaitExclusive(draft, unchecked).isPresent()) {
            send(BrokerOperation.ReadOffsets.current(PartitionScope.of(unchecked), false));
        }
    }

    public void onReport(InternalCommand.BrokersAnswered report) {
        if (!state().check().equals(Optional.of(report.operation()))) {
            return;
        }
        Partitions<String> unchecked = state().unchecked();
        if (report.operation() instanceof BrokerOperation.ReadOffsets asked
                && report.outcome() instanceof BrokerOutcome.OffsetsRead read) {
            List<OffsetMove> moves = read.partitions().stream()
                    .filter(each -> each.committed() > each.end())
                    .map(each -> new OffsetMove(each.topic(), each.partition(), each.committed(), each.earliest()))
                    .toList();
            remember(moves.isEmpty() ? unchecked.minus(asked.scope().partitions()) : unchecked, Optional.empty());
            if (!moves.isEmpty()) {
                correct(moves);
            }
        } else if (report.outcome() instanceof BrokerOutcome.OffsetsSet) {
            claims.settleOwnCommit(draft);
            remember(unchecked, Optional.empty()); // the next read also covers topics that were replaced since
        } else {
            remember(Partitions.none(), Optional.empty());
        }
    }

    /** If another commit is in flight by now, the offsets are read again after it. */
    private void correct(List<OffsetMove> moves) {
        claims.awaitExclusive(draft, state().unchecked()).ifPresent(identity -> {
            claims.admitOwnCommit(draft, state().unchecked());
            send(new BrokerOperation.SetOffsets(identity, moves, false));
        });
    }

    private void send(BrokerOperation operation) {
        remember(state().unchecked(), Optional.of(operation));
        draft.effect(new Effect.AskBrokers(draft.group().id(), operation));
    }

    private DeletedTopics state() {
        return draft.memory().deletedTopics();
    }

    private void remember(Partitions<String> unchecked, Optional<BrokerOperation> check) {
        draft.remember(draft.memory()
                .withDeletedTopics(
                        new DeletedTopics(state().byName(), unchecked, state().uncheckedSinceMillis(), check)));
    }
}
