package io.muster.capacity;

/** What a node does about the free space on its disk, from the most room to the least. */
public enum DiskState {
    OK,
    /** The node warns, and works as usual. */
    LOW,
    /** The shards that the node leads refuse new groups. */
    REFUSING_NEW_GROUPS,
    /** The coordinator is stopped until there is room again. The gateway goes on. */
    STOPPING;

    public boolean isWorseThan(DiskState other) {
        return compareTo(other) > 0;
    }
}
