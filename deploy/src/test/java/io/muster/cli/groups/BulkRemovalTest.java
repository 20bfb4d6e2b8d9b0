package io.muster.cli.groups;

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
import io.muster.rpc.transport.ErrorDetails;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failures that a real cluster does not produce on demand. {@code LiveMigrationTest} releases real groups. */
@Timeout(120)
class BulkRemovalTest {
    /** Each group's release fails with these, in turn, and then succeeds. */
    private final Map<String, Queue<StatusRuntimeException>> groups = new ConcurrentHashMap<>();

    private final List<Integer> missingShards = new CopyOnWriteArrayList<>();
    private final List<String> deleted = new CopyOnWriteArrayList<>();
    private RpcServer node;

    @BeforeEach
    void start() throws IOException {
        node = new RpcServer(0, List.of(new Scripted()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void failuresOfLeaderOrNode_areRetried_andAGroupThatIsGoneCountsAsReleased() {
        group("elected", ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.NO_LEADER));
        group("disconnected", Status.UNAVAILABLE.asRuntimeException());
        group(
                "unanswered",
                ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.LEADER_UNREACHABLE),
                ErrorDetails.error(Status.NOT_FOUND, "GROUP_ID_NOT_FOUND"));

        CommandRun run = release("--timeout 60");

        run.assertSucceeded();
        assertThat(run.output()).contains("Released 3 of 3 group(s).");
        assertThat(groups.values()).allMatch(Queue::isEmpty);
    }

    @Test
    void groupWithMembers_isNamedWithoutItsControlCharacters() {
        group("busy" + (char) 27, notEmpty());
        group("idle");

        CommandRun run = release("--timeout 60");

        run.assertFailed(3, "Released 1 of 2 group(s).");
        assertThat(run.output()).containsPattern("busy\\? +The group is not empty");
    }

    @Test
    void groupsThatOutlastTheTimeout_holdUpNoOther() {
        for (int i = 0; i < 40; i++) {
            groups.put("busy-" + i, new ArrayDeque<>(Collections.nCopies(100, notEmpty())));
        }
        group("idle");

        CommandRun run = release("--wait --timeout 8 -o json");

        run.assertFailed(3, "\"released\" : [ \"idle\" ]");
        assertThat(run.output()).contains("\"groupId\" : \"busy-9\"", "Waiting for 1 member(s) to leave.");
    }

    @Test
    void pauses_areNamed_ifTheReleaseHasEndedThem() {
        group("paused-busy", notEmpty());
        group(
                "paused-unanswered",
                ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.LEADER_UNREACHABLE),
                ErrorDetails.error(Status.NOT_FOUND, "GROUP_ID_NOT_FOUND"));

        CommandRun all = release("--timeout 60");
        CommandRun one = CommandRun.of("groups release paused-busy -o json --admin 127.0.0.1:" + node.port());

        assertThat(all.output().lines().filter(line -> line.startsWith("Ended")))
                .containsExactly("Ended in group paused-unanswered: KIND_PAUSE by alice.");
        assertThat(one.output()).contains("\"released\" : \"paused-busy\"", "\"endedPauses\"", "\"setBy\" : \"alice\"");
    }

    @Test
    void clusterWithoutGroups_pointsToTheBrokers() {
        assertThat(release("--timeout 60").output()).contains("Released 0 of 0", "--bootstrap-server");
    }

    @Test
    void refusalOfTheCaller_isTheReasonOfEveryGroup() {
        group("a", Status.PERMISSION_DENIED.withDescription("needs operate").asRuntimeException());

        release("--timeout 60").assertFailed(3, "Not confirmed: needs operate");
    }

    @Test
    void shardThatCannotBeListed_isNoSuccess() {
        missingShards.add(2);

        release("--timeout 60").assertFailed(3, "the groups of shard(s) [2]");
    }

    @Test
    void bothOrNeitherOfGroupAndAll_isWrongUsage() {
        release("g").assertFailed(2, "give either GROUP or --all");
        CommandRun.of("groups release --admin 127.0.0.1:" + node.port()).assertFailed(2, "give either GROUP or --all");
    }

    @Test
    void deleteMatching_previews_andThenDeletesOnlyEmptyGroupsWhoseWholeIdMatches() {
        List.of("job-1", "job-running", "no-job-2").forEach(this::group);
        group("job-2", ErrorDetails.error(Status.UNAVAILABLE, ErrorDetails.NO_LEADER));
        group("job-restarted", notEmpty());
        String command = "groups delete --matching job-.* --timeout 60 --admin 127.0.0.1:" + node.port();

        CommandRun preview = CommandRun.of(command);

        preview.assertSucceeded();
        assertThat(preview.output())
                .contains("job-1", "these 3 empty group(s)")
                .doesNotContain("job-running", "no-job");
        assertThat(deleted).isEmpty();
        CommandRun.of(command + " --execute").assertFailed(3, "Deleted 2 of 3 group(s).");
        assertThat(deleted).containsOnly("job-1", "job-2", "job-restarted");
        CommandRun.of(command + " job-1").assertFailed(2, "give either GROUP");
    }

    private static StatusRuntimeException notEmpty() {
        return ErrorDetails.error(Status.FAILED_PRECONDITION, "NON_EMPTY_GROUP");
    }

    private void group(String groupId, StatusRuntimeException... failures) {
        groups.put(groupId, new ArrayDeque<>(List.of(failures)));
    }

    private CommandRun release(String options) {
        return CommandRun.of("groups release --all " + options + " --admin 127.0.0.1:" + node.port());
    }

    private final class Scripted extends AdminServiceGrpc.AdminServiceImplBase {
        @Override
        public void listGroups(AdminWire.ListGroupsRequest request, StreamObserver<ListGroupsResponse> out) {
            ListGroupsResponse.Builder page = ListGroupsResponse.newBuilder().addAllMissingShards(missingShards);
            groups.keySet()
                    .forEach(groupId -> page.addGroupsBuilder()
                            .setGroupId(groupId)
                            .setMembers(groupId.endsWith("running") ? 1 : 0));
            out.onNext(page.build());
            out.onCompleted();
        }

        @Override
        public synchronized void releaseGroup(GroupRequest request, StreamObserver<AdminWire.GroupResponse> out) {
            StatusRuntimeException failure = groups.get(request.getGroupId()).poll();
            if (failure != null) {
                out.onError(failure);
                return;
            }
            out.onNext(AdminWire.GroupResponse.getDefaultInstance());
            out.onCompleted();
        }

        @Override
        public void listConstraints(GroupRequest request, StreamObserver<AdminWire.ListConstraintsResponse> out) {
            var list = AdminWire.ListConstraintsResponse.newBuilder();
            if (request.getGroupId().startsWith("paused")) {
                for (var kind : List.of(AdminWire.Constraint.Kind.KIND_PAUSE, AdminWire.Constraint.Kind.KIND_DRAIN)) {
                    list.addConstraintsBuilder()
                            .getConstraintBuilder()
                            .setKind(kind)
                            .setSetBy("alice")
                            .setSummary(kind + " by alice.");
                }
            }
            out.onNext(list.build());
            out.onCompleted();
        }

        @Override
        public void deleteGroup(GroupRequest request, StreamObserver<AdminWire.GroupResponse> out) {
            deleted.add(request.getGroupId());
            releaseGroup(request, out);
        }

        @Override
        public void describeGroup(GroupRequest request, StreamObserver<GroupDetails> out) {
            out.onNext(GroupDetails.newBuilder()
                    .addMembers(GroupDetails.Member.getDefaultInstance())
                    .build());
            out.onCompleted();
        }
    }
}
