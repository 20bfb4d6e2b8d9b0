package io.muster.capacity;

/**
 * The size of a shard's files on one node.
 *
 * @param snapshotBytes without the files that snapshots share with the store
 */
public record ShardSizes(long logBytes, long snapshotBytes, long storeBytes) {}
