package io.muster.session;

import io.muster.cluster.ClusterIdentity;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.Command;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.GroupSummary;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The only shard, led here; it refuses every command. */
public class OneShard implements LocalShards {
    public static final NodeIdentity NODE =
            new NodeIdentity("node1", new ClusterIdentity("muster", "", 1, List.of("node1")), () -> "", false);

    /** The first frame of a gateway. */
    public static Wire.GatewayFrame hello(String gatewayId) {
        return Wire.GatewayFrame.newBuilder()
                .setHello(Wire.Hello.newBuilder()
                        .setCluster(ValueCodec.encode(NODE.configured()))
                        .setGatewayId(gatewayId)
                        .setSupportedFeatureLevel(FeatureLevel.FLOOR))
                .build();
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public long lastTermLed(int shard) {
        return leadership(shard).term();
    }

    @Override
    public ShardLeadership leadership(int shard) {
        return new ShardLeadership(shard, 1, "node1", true);
    }

    @Override
    public CompletableFuture<Response> submit(Command command) {
        return CompletableFuture.completedFuture(new Response.Refused(GroupError.GROUP_ID_NOT_FOUND, "none"));
    }

    @Override
    public CompletableFuture<List<GroupSummary>> listGroups(int shard) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletableFuture<Response> raiseFeatureLevel(int shard, int level) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ClaimMarks claimMarks(int shard) {
        return ClaimMarks.NONE;
    }

    @Override
    public void topicsReported(int shard, TopicReport report) {}

    @Override
    public void holdSessions(Predicate<String> groupIds) {}

    @Override
    public void gatewayLost(Duration ago) {}

    @Override
    public void topicsCreated() {}
}
