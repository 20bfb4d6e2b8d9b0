package io.muster.session;

import io.muster.core.message.Response;
import io.muster.runtime.query.GroupSummary;
import java.util.List;

/** A node's answer to a gateway. */
public sealed interface CoordinatorAnswer {
    /** Whether a gateway only passes it to a client's event loop, so that the thread that has it may deliver it. */
    default boolean isCheapToDeliver() {
        return this instanceof Decided decided
                && (decided.response() instanceof Response.ConsumerHeartbeatResponse
                        || decided.response() instanceof Response.StreamsHeartbeatResponse
                        || decided.response() instanceof Response.CommitAdmitted);
    }

    /** The command was decided, or refused. */
    record Decided(Response response) implements CoordinatorAnswer {}

    /** The node does not lead the group's shard and did nothing. */
    record NotLeader(ShardLeadership leadership) implements CoordinatorAnswer {}

    /** The groups of the shard that was asked for. */
    record Listed(List<GroupSummary> groups) implements CoordinatorAnswer {
        public Listed {
            groups = List.copyOf(groups);
        }
    }
}
