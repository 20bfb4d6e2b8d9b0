package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.OwnOffsets;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOperation.ReadOffsets;
import io.muster.core.message.BrokerOperation.SetOffsets;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.DeletedTopics;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.OwnRequest;
import io.muster.core.value.GroupType;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionScope;
import java.util.List;

/**
 * Corrects the offsets that members have committed for a deleted topic before its successor was noticed. One beyond the new topic's end
 * cannot be that topic's. The partitions get no owner meanwhile, so a failure ends the check and leaves the offsets as Kafka would.
 */
record LeftoverOffsets(ClaimRules claims, GroupDraft draft) implements OwnOffsets.Listener {
    /** Leaves time for a new leader's fence. Members that commit without a pause could keep the check from ending. */
    private static final long TIMEOUT_MILLIS = 10_000;

    /** Reads the offsets once no commit of them is in flight. */
    void advance() {
        Partitions<String> unchecked = state().unchecked();
        if (unchecked.isEmpty()) {
            return;
        }
        if (!draft.group().is(GroupType.CONSUMER)
                || draft.group().isSeeking()
                || !draft.clock().isBefore(state().uncheckedSinceMillis() + TIMEOUT_MILLIS)) {
            offsets().abandon();
            remember(Partitions.none());
        } else if (offsets().isReady()) {
            offsets().read(unchecked, () -> ReadOffsets.current(PartitionScope.of(unchecked), false));
        }
    }

    void onReport(InternalCommand.BrokersAnswered report) {
        offsets().onReport(report, this);
    }

    /** If another commit is in flight by now, the offsets are read again after it. */
    @Override
    public void onRead(ReadOffsets asked, BrokerOutcome.OffsetsRead read) {
        List<OffsetMove> moves = read.partitions().stream()
                .filter(each -> each.committed() > each.end())
                .map(each -> new OffsetMove(each.topic(), each.partition(), each.committed(), each.earliest()))
                .toList();
        if (moves.isEmpty()) {
            remember(state().unchecked().minus(asked.scope().partitions()));
        } else {
            offsets().commit(state().unchecked(), identity -> new SetOffsets(identity, moves, false));
        }
    }

    @Override
    public void onCommitted(SetOffsets commit) {
        // The next read ends the check. It also covers the topics that were replaced since.
    }

    @Override
    public void onRefused(BrokerOperation operation, String reason) {
        remember(Partitions.none());
    }

    @Override
    public void onUnavailable(String reason) {
        remember(Partitions.none());
    }

    private OwnOffsets offsets() {
        return new OwnOffsets(claims, draft, OwnRequest.Purpose.LEFTOVER_OFFSETS);
    }

    private DeletedTopics state() {
        return draft.memory().deletedTopics();
    }

    private void remember(Partitions<String> unchecked) {
        draft.remember(draft.memory()
                .withDeletedTopics(new DeletedTopics(state().byName(), unchecked, state().uncheckedSinceMillis())));
    }
}
