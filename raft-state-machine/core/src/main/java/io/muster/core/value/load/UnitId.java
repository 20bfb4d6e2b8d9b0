package io.muster.core.value.load;

/**
 * A partition, or what moves as one: a task, or the partitions that {@code range} keeps together.
 *
 * @param key a topic's name or a subtopology's id; for co-partitioned topics, the first name
 */
public record UnitId(String key, int number) implements Comparable<UnitId> {
    @Override
    public int compareTo(UnitId other) {
        int order = key.compareTo(other.key);
        return order == 0 ? Integer.compare(number, other.number) : order;
    }
}
