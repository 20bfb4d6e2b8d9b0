package io.muster.admin.facts;

import io.muster.core.state.GroupMember;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.member.MemberOrigin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Resolves a member id to its client, from the group or, for a member that has left, from the history. */
public final class KnownMembers {
    private final TypedGroup group;
    private final Map<String, MemberOrigin> former = new HashMap<>();

    public KnownMembers(TypedGroup group, List<HistoryEntry> history) {
        this.group = group;
        history.forEach(entry -> entry.origin().ifPresent(origin -> former.put(entry.memberId(), origin)));
    }

    /** Returns the member's origin, which has only the member id if the member is unknown. */
    public MemberOrigin origin(String memberId) {
        return group.find(memberId)
                .map(GroupMember::origin)
                .orElseGet(() ->
                        former.getOrDefault(memberId, new MemberOrigin(memberId, "", "", new ClientInfo("", ""))));
    }

    /** Returns the member's name in the form of {@link Phrases#name}. */
    public String name(String memberId) {
        return Phrases.name(origin(memberId));
    }
}
