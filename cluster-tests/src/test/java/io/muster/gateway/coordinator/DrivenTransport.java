package io.muster.gateway.coordinator;

import io.grpc.Status;
import io.grpc.stub.ClientResponseObserver;
import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.codec.value.ValueCodec;
import io.muster.core.message.FeatureLevel;
import io.muster.gateway.coordinator.CoordinatorClientConfig.NodeAddress;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.TopicReport;
import io.muster.support.Timers;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Runs the product's {@link ClusterCoordinator} and its streams to the nodes on the simulation's timers and network. */
public final class DrivenTransport implements NodeTransport {
    private static final long REOPEN_MILLIS = 100;

    /** Begins a call of a node's coordinator service. */
    public interface Dialer {
        void dial(String nodeId, ClientResponseObserver<Wire.GatewayFrame, Wire.NodeFrame> stream);
    }

    private final CoordinatorClientConfig config;
    private final Timers timers;
    private final Dialer dialer;
    private final Map<String, NodeSession> sessions = new TreeMap<>();
    private final KnownNodes nodes = KnownNodes.of(NodeDirectory.NONE);

    private DrivenTransport(CoordinatorClientConfig config, Timers timers, Dialer dialer) {
        this.config = config;
        this.timers = timers;
        this.dialer = dialer;
    }

    /** A coordinator that is never asked to watch topics. */
    public static Coordinator coordinator(
            CoordinatorClientConfig config, Timers timers, Dialer dialer, OperationExecutor claims) {
        return new ClusterCoordinator(config, new DrivenTransport(config, timers, dialer), claims, new NoTopics());
    }

    /** No frame can do this, because routing needs the same announcement. Only a new leader's first word reads the map's values. */
    @SuppressWarnings("serial")
    public static void hideLeasesFromNewLeaders(Coordinator coordinator) {
        try {
            Field leases = ClusterCoordinator.class.getDeclaredField("leases");
            Field map = HeartbeatLeases.class.getDeclaredField("leases");
            leases.setAccessible(true);
            map.setAccessible(true);
            map.set(leases.get(coordinator), new ConcurrentHashMap<Object, Object>() {
                @Override
                public Collection<Object> values() {
                    return List.of();
                }
            });
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the gateway's leases have changed", e);
        }
    }

    @Override
    public void connect(NodeSession.Events events) {
        config.nodes().stream().map(NodeAddress::nodeId).forEach(nodeId -> open(nodeId, events));
    }

    private void open(String nodeId, NodeSession.Events events) {
        NodeStream.Lifecycle lifecycle = new NodeStream.Lifecycle() {
            @Override
            public boolean onWelcome(NodeStream stream, Wire.Welcome welcome) {
                return true;
            }

            @Override
            public void onEnd(NodeStream stream, Status status) {
                timers.after(REOPEN_MILLIS, () -> open(nodeId, events));
            }
        };
        Executor thread = task -> timers.after(0, task);
        NodeStream stream = new NodeStream(nodeId, events, lifecycle, thread, thread);
        sessions.put(nodeId, stream);
        dialer.dial(nodeId, stream);
        stream.hello(Wire.Hello.newBuilder()
                .setCluster(ValueCodec.encode(config.cluster()))
                .setGatewayId(config.gatewayId())
                .setSupportedFeatureLevel(FeatureLevel.SUPPORTED)
                .build());
    }

    @Override
    public Timers timers() {
        return timers;
    }

    @Override
    public List<NodeSession> sessions() {
        return List.copyOf(sessions.values());
    }

    @Override
    public KnownNodes nodes() {
        return nodes;
    }

    @Override
    public void close() {}

    private static final class NoTopics implements TopicWatcher {
        @Override
        public void watch(TopicLease lease, Set<String> names, Consumer<TopicReport> report) {
            throw new UnsupportedOperationException("the simulation reports topics to the leader itself");
        }

        @Override
        public void refresh(TopicLease lease, Set<String> names, Set<String> deleted) {}

        @Override
        public void end(TopicLease lease) {}
    }
}
