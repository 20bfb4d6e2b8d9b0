package io.muster.support;

/** Whose work goes first when there is too much of it (ADR 30), from the highest to the lowest. */
public enum Priority {
    /** A group with members and a held claim. */
    RUNNING,
    /** A group on its way there. */
    BEGUN,
    /** A group for which nothing was done yet, or that nobody uses. */
    NEW
}
