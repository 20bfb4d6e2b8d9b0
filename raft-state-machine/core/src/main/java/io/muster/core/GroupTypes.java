package io.muster.core;

import io.muster.core.group.GroupLogic;
import io.muster.core.message.Arrival;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupType;
import java.util.List;
import java.util.Optional;

/** The logic of each group type. */
record GroupTypes(
        GroupLogic<ConsumerCommand, ConsumerGroupRecord> consumer,
        GroupLogic<StreamsCommand, StreamsGroupRecord> streams) {
    GroupLogic<?, ?> of(GroupType type) {
        return switch (type) {
            case CONSUMER -> consumer;
            case STREAMS -> streams;
        };
    }

    /** The logic for this group's type; empty if the group does not exist. */
    Optional<GroupLogic<?, ?>> of(Group group) {
        return group.typed().type().map(this::of);
    }

    /** See {@link GroupLogic#advance}. */
    void advance(GroupDraft draft, List<Arrival> arrivals) {
        consumer.advance(draft, arrivals);
        streams.advance(draft, arrivals);
    }

    /** See {@link GroupLogic#onReport}. */
    void onReport(GroupDraft draft, InternalCommand.BrokersAnswered report) {
        consumer.onReport(draft, report);
        streams.onReport(draft, report);
    }
}
