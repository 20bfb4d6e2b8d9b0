package io.muster.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.muster.cli.CommandRun;
import io.muster.rpc.RpcServer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsResponse;
import io.muster.rpc.proto.AdminWire.WatchGroupResponse;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands with several addresses, against nodes that answer from a script. */
@Timeout(120)
class FailoverClientTest {
    private final Queue<StatusRuntimeException> failures = new ConcurrentLinkedQueue<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private RpcServer first;
    private RpcServer second;
    private String both;

    @BeforeEach
    void start() throws IOException {
        first = new RpcServer(0, List.of(new Scripted("first")));
        second = new RpcServer(0, List.of(new Scripted("second")));
        both = "127.0.0.1:" + first.port() + ",127.0.0.1:" + second.port();
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @Test
    void change_goesOn_whereNothingWasDone() {
        failures.add(ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.NO_LEADER));

        CommandRun.of("groups release g --admin 127.0.0.1:1 --admin %s", both).assertSucceeded();

        // The last call checks whether a downgrade is still under way.
        assertThat(asked).containsExactly("first", "second", "second");
    }

    @Test
    void change_withAnUnknownOutcome_isNotRepeated() {
        failures.add(ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.LEADER_UNREACHABLE));

        CommandRun.of("groups release g --admin %s", both).assertFailed(1, "may have taken effect");

        assertThat(asked).containsExactly("first");
    }

    @Test
    void raiseLevel_asksForTheLevelOfTheNewestNode() {
        assertThat(CommandRun.of("cluster raise-level --admin %s", both).output())
                .contains("feature level 6");
    }

    @Test
    void release_saysWhatItWaitsFor() {
        failures.add(ErrorDetails.error(Status.UNAVAILABLE, "COORDINATOR_NOT_AVAILABLE"));

        CommandRun run = CommandRun.of("groups release g --admin %s", both);

        assertThat(run.output().lines())
                .containsExactly(
                        "Releasing group g.",
                        "Waiting for the brokers. The claim: being given up",
                        "Group g is the brokers' again.");
    }

    @Test
    void list_isRepeated_readsAllPages_andReportsMissingShards() {
        failures.addAll(Collections.nCopies(2, Status.UNAVAILABLE.asRuntimeException()));

        CommandRun run = CommandRun.of("groups list --state notready --admin %s", both);

        run.assertFailed(3, "shard(s) [1]");
        assertThat(run.output()).contains("page-", "page-two");
        assertThat(asked).containsExactly("first", "second", "first", "first");
    }

    @Test
    void silentNode_costsTheConnectTimeout() throws IOException {
        try (ServerSocket silent = new ServerSocket(0)) {
            CommandRun.of(
                            "groups list --timeout 600 --connect-timeout 1 --admin %s",
                            "127.0.0.1:" + silent.getLocalPort() + ",127.0.0.1:1")
                    .assertFailed(1, "did not answer within 1 s (--connect-timeout); 127.0.0.1:1 cannot be reached");
        }
    }

    @Test
    void silentNode_doesNotHoldUpTheNext() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CommandRun.of(
                            "cluster raise-level --timeout 600 --connect-timeout 600 --admin %s",
                            "127.0.0.1:" + silent.getLocalPort() + "," + both)
                    .assertSucceeded();
        }
    }

    /** The busy node shows no sign of life until the command has turned to the next address. */
    @ParameterizedTest
    @ValueSource(strings = {"groups describe g -o json", "groups release g"})
    void busyNode_isAsked_onceItAnswers(String command) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int busyPort = TestPorts.findOne();
        try (ServerSocket next = new ServerSocket(0, 1, loopback)) {
            String addresses = "127.0.0.1:" + busyPort + ",127.0.0.1:" + next.getLocalPort();
            FutureTask<CommandRun> run = new FutureTask<>(() -> CommandRun.of(command + " --admin %s", addresses));
            Socket probe;
            try (ServerSocket busy = new ServerSocket(busyPort, 1, loopback)) {
                Thread.startVirtualThread(run);
                probe = busy.accept();
            }
            try (Socket _ = next.accept();
                    RpcServer _ = new RpcServer(busyPort, List.of(new Scripted("busy")))) {
                probe.close();

                run.get().assertSucceeded();
            }
        }
        assertThat(asked).containsOnly("busy");
    }

    @Test
    void nodeWithoutTheCall_isToBeUpgraded() throws IOException {
        try (RpcServer old = new RpcServer(0, List.of())) {
            old.setServing(true);

            CommandRun.of("groups list --admin %s", "127.0.0.1:" + old.port()).assertFailed(1, "finish the upgrade");
        }
    }

    @Test
    void watch_goesOnAtTheNextNode_andPrintsALinePerChange() {
        CommandRun run = CommandRun.of("groups describe g --watch -o json --admin %s", both);

        assertThat(run.output().lines())
                .containsExactly(
                        "{\"unavailable\" : \"first\"}", "{\"unavailable\" : \"second\"}", "muster: PERMISSION_DENIED");
    }

    @Test
    void unknownFilter_isWrongUsage() {
        CommandRun.of("groups list --state sleepy --admin %s", both).assertFailed(2, "there is no --state sleepy");
    }

    private final class Scripted extends AdminServiceGrpc.AdminServiceImplBase {
        private final String name;

        Scripted(String name) {
            this.name = name;
        }

        @Override
        public void clusterStatus(
                AdminWire.ClusterStatusRequest request, StreamObserver<AdminWire.ClusterStatusResponse> out) {
            var status = AdminWire.ClusterStatusResponse.newBuilder();
            List.of(5, 6, 5).forEach(level -> status.addNodesBuilder().setSupportedFeatureLevel(level));
            answer(status.build(), out);
        }

        @Override
        public void raiseFeatureLevel(
                AdminWire.RaiseFeatureLevelRequest request, StreamObserver<AdminWire.RaiseFeatureLevelResponse> out) {
            answer(
                    AdminWire.RaiseFeatureLevelResponse.newBuilder()
                            .setLevel(request.getLevel())
                            .build(),
                    out);
        }

        /** Is not among the calls that the tests hold up or fail. */
        @Override
        public void listConstraints(GroupRequest request, StreamObserver<AdminWire.ListConstraintsResponse> out) {
            out.onNext(AdminWire.ListConstraintsResponse.getDefaultInstance());
            out.onCompleted();
        }

        @Override
        public void releaseGroup(GroupRequest request, StreamObserver<AdminWire.GroupResponse> out) {
            answer(AdminWire.GroupResponse.getDefaultInstance(), out);
        }

        @Override
        public void describeGroup(GroupRequest request, StreamObserver<GroupDetails> out) {
            answer(
                    GroupDetails.newBuilder()
                            .setClaim(GroupDetails.Claim.newBuilder().setDetail("being given up"))
                            .build(),
                    out);
        }

        @Override
        public void listGroups(AdminWire.ListGroupsRequest request, StreamObserver<ListGroupsResponse> out) {
            ListGroupsResponse.Builder page = ListGroupsResponse.newBuilder();
            page.addGroupsBuilder().setGroupId("page-" + request.getPageToken()).setState(request.getStates(0));
            if (request.getPageToken().isEmpty()) {
                page.setNextPageToken("two").addMissingShards(1);
            }
            answer(page.build(), out);
        }

        @Override
        public void watchGroup(GroupRequest request, StreamObserver<WatchGroupResponse> out) {
            WatchGroupResponse update =
                    WatchGroupResponse.newBuilder().setUnavailable(name).build();
            out.onNext(update);
            out.onNext(update);
            out.onError((name.equals("first") ? Status.UNAVAILABLE : Status.PERMISSION_DENIED).asRuntimeException());
        }

        private <T> void answer(T answer, StreamObserver<T> out) {
            asked.add(name);
            StatusRuntimeException failure = failures.poll();
            if (failure == null) {
                out.onNext(answer);
                out.onCompleted();
            } else {
                out.onError(failure);
            }
        }
    }
}
