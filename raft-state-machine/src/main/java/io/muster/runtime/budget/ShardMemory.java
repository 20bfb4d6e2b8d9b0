package io.muster.runtime.budget;

/**
 * The heap that a shard's leader may fill, in bytes.
 *
 * @param shardBytes the budget of all groups of the shard
 * @param groupBytes the budget of one group
 * @param queue shared by the shards of a node
 */
public record ShardMemory(long shardBytes, long groupBytes, QueuedCommands queue) {
    private static final long PETABYTE = 1L << 50;

    /** For a shard that no client reaches. */
    public static ShardMemory unlimited() {
        return new ShardMemory(PETABYTE, PETABYTE, new QueuedCommands(PETABYTE));
    }

    boolean isUnlimited() {
        return shardBytes >= PETABYTE;
    }
}
