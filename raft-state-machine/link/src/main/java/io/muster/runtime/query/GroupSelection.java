package io.muster.runtime.query;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import java.util.Set;

/**
 * The filters and the page of a list. An empty string or set selects everything.
 *
 * @param afterId the last id of the previous page
 * @param limit the maximum number of groups, 1 or more
 */
public record GroupSelection(
        String idPrefix, String idContains, Set<GroupType> types, Set<GroupState> states, String afterId, int limit) {
    public static final GroupSelection ALL = new GroupSelection("", "", Set.of(), Set.of(), "", Integer.MAX_VALUE);

    public GroupSelection {
        types = SafeCopies.setOf(types);
        states = SafeCopies.setOf(states);
    }

    /** Whether the group passes the filters and comes after the previous page. */
    boolean includes(GroupSummary group) {
        return includesId(group.groupId())
                && (types.isEmpty() || types.contains(group.type()))
                && (states.isEmpty() || states.contains(group.state()));
    }

    boolean includesId(String id) {
        return id.compareTo(afterId) > 0 && id.startsWith(idPrefix) && id.contains(idContains);
    }

    /** No smaller id is selected. */
    String lowestId() {
        return afterId.compareTo(idPrefix) > 0 ? afterId : idPrefix;
    }
}
