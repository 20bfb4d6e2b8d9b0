package io.muster.cluster.simulation.checks;

import io.muster.core.claim.ClaimLogic;
import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.group.GroupLogic;
import io.muster.core.message.GroupDescription;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.streams.StreamsGroupLogic;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupType;
import io.muster.core.value.topic.TopicCatalogue;

/** Describes a group as the product would. */
final class Describing {
    private static final DecisionContext CONTEXT =
            new DecisionContext(0, TopicCatalogue.EMPTY, CoordinatorConfig.defaults("sim"), LeaderMemory.UNKNOWN);

    private Describing() {}

    static GroupDescription describe(Group group) {
        GroupType type = group.typed().type().orElseThrow();
        GroupLogic<?, ?> logic = switch (type) {
            case CONSUMER -> new ConsumerGroupLogic(new ClaimLogic());
            case STREAMS -> new StreamsGroupLogic(new ClaimLogic());
        };
        return logic.describe(group, CONTEXT);
    }
}
