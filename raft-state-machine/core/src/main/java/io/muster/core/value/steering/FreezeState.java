package io.muster.core.value.steering;

import io.muster.core.collection.PersistentMap;
import io.muster.core.value.assignment.MemberAssignments;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.MemberOrigin;
import java.util.Optional;

/**
 * What a group keeps while an operator has frozen it (ADR 9).
 *
 * @param terms empty unless the group is frozen
 * @param vacancies by the id of the member that left
 * @param newcomers the {@linkplain MemberOrigin#stableId lasting ids} of members that joined and have not filled a vacancy yet
 */
public record FreezeState(
        Optional<Terms> terms, PersistentMap<String, Vacancy> vacancies, PersistentMap<String, Boolean> newcomers) {
    /** The longest freeze. */
    public static final int MAX_MILLIS = 24 * 3_600_000;

    public static final FreezeState THAWED =
            new FreezeState(Optional.empty(), PersistentMap.empty(), PersistentMap.empty());

    /**
     * What the operator asked for.
     *
     * @param frozenAtMillis milliseconds since 1970
     * @param keepsLost whether members that time out leave a vacancy too
     */
    public record Terms(long frozenAtMillis, int durationMillis, boolean keepsLost, String note) {
        /** Milliseconds since 1970. */
        public long untilMillis() {
            return frozenAtMillis + durationMillis;
        }
    }

    /**
     * The target assignment of a member that left, kept for its successor.
     *
     * @param sinceMillis milliseconds since 1970
     * @param share in the form of {@link MemberAssignments}
     */
    public record Vacancy(MemberOrigin origin, long sinceMillis, TaskAssignment share) {}

    public boolean isFrozen() {
        return terms.isPresent();
    }

    public FreezeState withTerms(Terms next) {
        return new FreezeState(Optional.of(next), vacancies, newcomers);
    }

    public FreezeState withVacancies(PersistentMap<String, Vacancy> next) {
        return new FreezeState(terms, next, newcomers);
    }

    public FreezeState withNewcomers(PersistentMap<String, Boolean> next) {
        return new FreezeState(terms, vacancies, next);
    }
}
