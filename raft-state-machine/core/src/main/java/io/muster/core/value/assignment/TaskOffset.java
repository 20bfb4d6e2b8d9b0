package io.muster.core.value.assignment;

/** The sum of a task's changelog offsets (KIP-1071). */
public record TaskOffset(String subtopologyId, int partition, long offset) {
    /** Clients report the highest value for a sum that they do not know, such as the end of an empty changelog. */
    public boolean isKnown() {
        return offset >= 0 && offset != Long.MAX_VALUE;
    }
}
