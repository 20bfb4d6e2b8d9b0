package io.muster.admin.nodes;

import static io.muster.admin.call.CallThreads.await;

import io.grpc.Status;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.NodeEnvironment;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.doctor.ClusterReport;
import io.muster.admin.doctor.ClusterReport.Sample;
import io.muster.admin.doctor.Diagnosis;
import io.muster.admin.health.ForeignClaimSearch;
import io.muster.admin.health.SampledGroups;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ClusterStatusResponse;
import io.muster.rpc.proto.AdminWire.DiagnoseResponse;
import io.muster.rpc.proto.AdminWire.NodeFactsRequest;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.session.ConnectedGateways;
import io.muster.support.MusterVersion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The admin calls behind {@code muster doctor}, and the status with its diagnosis. They need no quorum and change nothing. */
public record DoctorCalls(
        LocalNode local,
        AdminPeers peers,
        NodeStatusCalls states,
        ConnectedGateways gateways,
        NodeEnvironment environment,
        SampledGroups sampledGroups,
        ForeignClaimSearch foreignClaims,
        WorkLimit limit,
        long startedNanos) {
    /** The least that a status waits for the facts of a node that has just answered. */
    private static final long QUICK_FACTS_MILLIS = 3_000;

    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getNodeFactsMethod(), this::facts)
                .add(
                        AdminServiceGrpc.getDiagnoseMethod(),
                        _ -> diagnose(states.clusterOf(states.ofAll()), false, CallDeadlines.partMillis()))
                .add(
                        AdminServiceGrpc.getClusterStatusMethod(),
                        request -> request.getDiagnose()
                                ? withDiagnosis(request.getDigests(), false)
                                : states.ofCluster(request.getDigests()));
    }

    /** The status with its diagnosis, cheap enough to ask for every second. */
    public ClusterStatusResponse poll() {
        return withDiagnosis(false, true);
    }

    private ClusterStatusResponse withDiagnosis(boolean digests, boolean cachedGroups) {
        long maxMillis = Math.max(QUICK_FACTS_MILLIS, CallDeadlines.remainingMillis(0) / 20);
        ClusterStatusResponse status = states.ofCluster(digests);
        return status.toBuilder()
                .setDiagnosis(diagnose(status, cachedGroups, CallDeadlines.partMillis(maxMillis)))
                .build();
    }

    private NodeFactsResponse facts(NodeFactsRequest request) {
        NodeFactsResponse claims = await(foreignClaims.facts(CallDeadlines.brokersMillis()));
        return limit.run(() -> ownFacts(request)).toBuilder().mergeFrom(claims).build();
    }

    private NodeFactsResponse ownFacts(NodeFactsRequest request) {
        NodeFactsResponse.Builder facts = environment.facts().get().toBuilder()
                .setVersion(MusterVersion.current())
                .setClockMillis(System.currentTimeMillis())
                .setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos))
                .putAllRaftLinks(local.raftLinks())
                .putAllSettings(environment.settings())
                .putAllGatewayVersions(gateways.versions());
        new TreeMap<>(environment.certificates().get())
                .forEach((kind, validity) -> facts.addCertificates(NodeFactsResponse.Certificate.newBuilder()
                        .setKind(kind)
                        .setValidFromMillis(validity.start().toEpochMilli())
                        .setExpiresAtMillis(validity.expiry().toEpochMilli())));
        if (environment.sampler().config().enabled()) {
            facts.setGroups(request.getCachedGroups() ? sampledGroups.cachedCounts() : sampledGroups.counts());
        }
        return facts.build();
    }

    private DiagnoseResponse diagnose(ClusterStatusResponse status, boolean cachedGroups, long timeoutMillis) {
        NodeFactsRequest request =
                NodeFactsRequest.newBuilder().setCachedGroups(cachedGroups).build();
        Map<String, Sample> samples = new ConcurrentHashMap<>();
        List<NodeState> nodes = CallThreads.all(
                status.getNodesList().stream(),
                node -> node.getReachable() ? sample(node, request, timeoutMillis, samples) : node);
        return Diagnosis.of(new ClusterReport(
                status.toBuilder().clearNodes().addAllNodes(nodes).build(), samples));
    }

    /** Adds the node's sample. A node that fails to send it counts as unreachable. */
    private NodeState sample(
            NodeState node, NodeFactsRequest request, long timeoutMillis, Map<String, Sample> samples) {
        long sentAtMillis = System.currentTimeMillis();
        long sentNanos = System.nanoTime();
        try {
            NodeFactsResponse facts =
                    await(peers.ask(node.getNodeId(), AdminServiceGrpc.getNodeFactsMethod(), request, timeoutMillis));
            long roundTripMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentNanos);
            samples.put(node.getNodeId(), new Sample(facts, sentAtMillis, roundTripMillis));
            return node;
        } catch (RuntimeException e) {
            return withoutFacts(node, Status.fromThrowable(e));
        }
    }

    private static NodeState withoutFacts(NodeState node, Status status) {
        boolean timedOut = NodeStatusCalls.isTimeout(status);
        return node.toBuilder()
                .setReachable(false)
                .setTrouble(NodeStatusCalls.failureReason(status))
                .setTimedOut(timedOut)
                .setSlow(timedOut) // it has just sent its status
                .build();
    }
}
