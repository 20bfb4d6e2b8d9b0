package io.muster.core.value.assignment;

/** What partition assignors and task assignors have in common. */
public interface Assignor {
    /** The name by which members or a group's config choose it. */
    String name();

    /** Whether this is another name for it. An assignor that really has that name goes first. */
    default boolean hasAlias(String name) {
        return false;
    }

    /** Whether it is an operator's own (ADR 25). It may then fail with an {@link AssignorException} or hang, so no decision calls it. */
    default boolean isCustom() {
        return false;
    }
}
