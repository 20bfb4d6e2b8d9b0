package io.muster.core.value.steering;

import io.muster.core.collection.Partitions;

/**
 * An operator's request to set committed offsets.
 *
 * @param id chosen by the caller; a request with the id of the group's latest seek is a repetition
 * @param partitions by topic name
 * @param force whether members that do not revoke the partitions in time are removed
 * @param note for the history; may be empty
 * @param searchMillis how long the brokers may search for a time, or a quota may delay a skip's count; 0 for the default
 */
public record SeekRequest(
        String id,
        Partitions<String> partitions,
        SeekPosition position,
        boolean force,
        String setBy,
        String note,
        SeekGuard guard,
        int searchMillis) {
    public static final int MAX_ID_LENGTH = 100;
    public static final int MAX_NAME_LENGTH = 200;

    public boolean isSkip() {
        return position.kind() == SeekPosition.Kind.SKIP;
    }

    public SeekRequest forced() {
        return new SeekRequest(id, partitions, position, true, setBy, note, guard, searchMillis);
    }
}
