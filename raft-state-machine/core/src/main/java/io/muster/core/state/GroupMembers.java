package io.muster.core.state;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The members of a group. */
public interface GroupMembers<M extends GroupMember> {
    int size();

    Optional<M> find(String memberId);

    /** A member that is known to exist. */
    default M get(String memberId) {
        return find(memberId).orElseThrow();
    }

    /** The member that has this instance id now; empty for null. */
    Optional<M> findStatic(@Nullable String instanceId);

    /** The member itself, or else the static member whose place it takes. */
    default Optional<M> findOrStatic(String memberId, @Nullable String instanceId) {
        return find(memberId).or(() -> findStatic(instanceId));
    }

    /** All members, ordered by id. */
    List<M> all();

    /** The first of {@link #all}, without visiting the others. */
    Optional<M> first();

    default boolean isEmpty() {
        return size() == 0;
    }
}
