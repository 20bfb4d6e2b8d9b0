package io.muster.cluster.compatibility;

import io.grpc.stub.StreamObserver;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;

/** Fixed answers of a larger cluster that has lost a node and a shard, for the commands that one healthy node cannot show. */
final class UnhealthyCluster extends AdminServiceGrpc.AdminServiceImplBase {
    @Override
    public void clusterStatus(
            AdminWire.ClusterStatusRequest request, StreamObserver<AdminWire.ClusterStatusResponse> out) {
        answer(
                out,
                AdminWire.ClusterStatusResponse.newBuilder()
                        .setShards(1)
                        .addNodes(
                                AdminWire.NodeState.newBuilder().setNodeId("b").setTrouble("no answer"))
                        .setDiagnosis(AdminWire.DiagnoseResponse.newBuilder()
                                .addResults(AdminWire.CheckResult.newBuilder()
                                        .setCheck("quorum")
                                        .setSeverity(AdminWire.CheckResult.Severity.SEVERITY_PROBLEM)
                                        .setSummary("b is down")
                                        .setAdvice("Start it.")
                                        .setTolerated(false)))
                        .build());
    }

    @Override
    public void listGroups(AdminWire.ListGroupsRequest request, StreamObserver<AdminWire.ListGroupsResponse> out) {
        answer(
                out,
                AdminWire.ListGroupsResponse.newBuilder()
                        .addMissingShards(0)
                        .setAllGroups(true)
                        .addGaps("A broker does not answer.")
                        .setCounts(AdminWire.HealthCounts.newBuilder().setUnsampled(1))
                        .addGroups(AdminWire.GroupListing.newBuilder()
                                .setGroupId("watched")
                                .setType(AdminWire.GroupType.GROUP_TYPE_CONSUMER)
                                .setState("STABLE")
                                .setHealth(AdminWire.GroupHealth.newBuilder().setTooEarly(true))
                                .setMigration(AdminWire.MigrationCheck.getDefaultInstance()))
                        .build());
    }

    @Override
    public void transferLeadership(
            AdminWire.TransferLeadershipRequest request, StreamObserver<AdminWire.TransferLeadershipResponse> out) {
        answer(
                out,
                AdminWire.TransferLeadershipResponse.newBuilder()
                        .setLeaderId("a")
                        .build());
    }

    @Override
    public void listNodes(AdminWire.ListNodesRequest request, StreamObserver<AdminWire.ListNodesResponse> out) {
        answer(
                out,
                AdminWire.ListNodesResponse.newBuilder()
                        .addNodes(
                                AdminWire.ListedNode.newBuilder().setNodeId("b").setState("JOINING"))
                        .build());
    }

    @Override
    public void addNode(AdminWire.AddNodeRequest request, StreamObserver<AdminWire.ChangeNodesResponse> out) {
        answer(out, AdminWire.ChangeNodesResponse.getDefaultInstance());
    }

    @Override
    public void removeNode(AdminWire.RemoveNodeRequest request, StreamObserver<AdminWire.ChangeNodesResponse> out) {
        answer(out, AdminWire.ChangeNodesResponse.getDefaultInstance());
    }

    @Override
    public void replaceNode(AdminWire.ReplaceNodeRequest request, StreamObserver<AdminWire.ChangeNodesResponse> out) {
        answer(out, AdminWire.ChangeNodesResponse.getDefaultInstance());
    }

    private static <A> void answer(StreamObserver<A> out, A answer) {
        out.onNext(answer);
        out.onCompleted();
    }
}
