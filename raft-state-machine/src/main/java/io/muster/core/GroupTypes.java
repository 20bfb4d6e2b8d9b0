package io.muster.core;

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
}
