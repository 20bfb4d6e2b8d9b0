package io.muster.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.NodeDirectory;
import io.muster.codec.value.NodeDirectoryCodec;
import io.muster.storage.AppliedIndex;
import io.muster.storage.InMemoryShardStore;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RestoredDirectoryTest {
    @Test
    void restore_ofAClusterWhoseNodesWereChanged_leavesItsDirectoryBehind() {
        // Given
        NodeDirectory old =
                NodeDirectory.NONE.of("old").adding("n4", "n4:1", "n4:2").advanced();
        RestoredRecords records = new RestoredRecords(Instant.EPOCH, Instant.EPOCH);
        StoreBatch batch = new StoreBatch();

        // When
        records.add(Keys.NODES, NodeDirectoryCodec.encode(old).toByteArray(), batch);
        records.finish(new ClusterIdentity("test", "new", 1, List.of("a")), "fresh", batch);

        // Then
        try (ShardStore store = new InMemoryShardStore()) {
            store.apply(batch, new AppliedIndex(1, 1));
            assertThat(StoredRecords.nodes(store)).isEqualTo(NodeDirectory.NONE);
        }
    }
}
