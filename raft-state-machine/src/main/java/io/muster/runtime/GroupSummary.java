package io.muster.runtime;

import io.muster.core.Group;
import io.muster.core.GroupState;
import io.muster.core.GroupType;
import io.muster.core.TypedGroup;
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
