package io.muster.admin;

import io.muster.admin.call.LocalNode;
import io.muster.capacity.DiskReading;
import io.muster.capacity.ShardSizes;
import io.muster.cluster.NodeDirectory;
import io.muster.runtime.query.ClaimCounts;
import io.muster.runtime.query.GroupQueries;
import io.muster.runtime.query.ShardHealth;
import io.muster.session.OneShard;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A healthy node with nothing to report. It supports no operation on its shards' files or leaders. */
public class IdleNode extends OneShard implements LocalNode {
    @Override
    public Set<String> liveFollowers() {
        return Set.of();
    }

    @Override
    public List<ShardState> shardStates() {
        return List.of();
    }

    @Override
    public CompletableFuture<Optional<ClaimCounts>> countClaims(int shard) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public GroupQueries leader(int shard) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<DiskReading> disk() {
        return Optional.empty();
    }

    @Override
    public ShardHealth health(int shard) {
        return ShardHealth.GOOD;
    }

    @Override
    public ShardSizes sizes(int shard) {
        return new ShardSizes(0, 0, 0);
    }

    @Override
    public void backup(boolean allowStale, OutputStream target) throws IOException {
        throw new UnsupportedOperationException();
    }

    @Override
    public String storeDigest(int shard) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void transferLeadership(int shard, String toNodeId) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Boolean> proposeNodes(NodeDirectory next) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public long takeSnapshot(int shard) {
        throw new UnsupportedOperationException();
    }
}
