package io.muster.runtime.query;

import io.muster.core.state.Group;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import java.util.Optional;

/** One group in a list. */
public record GroupSummary(String groupId, GroupType type, GroupState state, int groupEpoch, int members) {
    /** Empty if the group does not exist. */
    static Optional<GroupSummary> of(Group group) {
        TypedGroup typed = group.typed();
        return typed.type()
                .map(type -> new GroupSummary(
                        group.id(),
                        type,
                        typed.state(),
                        typed.groupEpoch(),
                        typed.members().size()));
    }
}
