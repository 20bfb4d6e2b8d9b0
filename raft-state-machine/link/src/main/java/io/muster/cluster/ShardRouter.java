package io.muster.cluster;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * Maps group ids to shards. The mapping is the same on every node and in every version, and the number of shards changes only in a restore.
 *
 * @param shards number of shards, 1 or more
 */
public record ShardRouter(int shards) {
    public ShardRouter {
        if (shards < 1) {
            throw new IllegalArgumentException("a cluster has at least one shard, not " + shards);
        }
    }

    /** Whether a group can be in this shard here, and in that one under another number of shards. */
    public boolean mayShareGroups(int shard, ShardRouter other, int otherShard) {
        int divisor =
                BigInteger.valueOf(shards).gcd(BigInteger.valueOf(other.shards)).intValue();
        return shard % divisor == otherShard % divisor;
    }

    /** The shard of a group, from 0. */
    public int shardOf(String groupId) {
        CRC32C hash = new CRC32C();
        hash.update(groupId.getBytes(StandardCharsets.UTF_8));
        return (int) (hash.getValue() % shards);
    }
}
