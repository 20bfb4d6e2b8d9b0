package io.muster.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.muster.cli.CommandRun;
import io.muster.cli.groups.output.ConstraintOutput;
import io.muster.rpc.RpcServer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ConstraintProgress.State;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.ListConstraintsResponse;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong usage, and turns that a real group does not take on demand. {@code PauseAndDrainTest} steers real clients. */
class ConstraintCommandsTest {
    /** The drain's state at each look. If it is unspecified, or they are used up, there is no drain. */
    private final Queue<State> states = new ConcurrentLinkedQueue<>();

    /** The member that each request for a drain finds; once they are used up, it finds none. */
    private final Queue<String> members = new ConcurrentLinkedQueue<>(List.of("m"));

    private volatile String drained = "";
    private volatile boolean hasLeft;
    private RpcServer node;

    @BeforeEach
    void start() throws IOException {
        node = new RpcServer(0, List.of(new Scripted()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {":0", "a,b", "a:1,", "a:3-2", "a:0-999999999"})
    void topic_thatIsMalformed_isWrongUsage(String topic) {
        run("groups pause g --topic " + topic).assertFailed(2, "--topic ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "0s", "31d"})
    void duration_thatIsNone_isWrongUsage(String duration) {
        run("groups pause g --for " + duration).assertFailed(2, "--for must be a duration");
    }

    @Test
    void drain_ofNobody_isWrongUsage() {
        run("members drain g").assertFailed(2, "MEMBER or --host");
    }

    @Test
    void drain_thatNobodyCanTakeOver_returnsAtOnce() {
        states.addAll(List.of(State.STATE_BLOCKED, State.STATE_DONE));

        run("members drain g m -o json").assertFailed(3, "\"state\" : \"BLOCKED\"");
    }

    @Test
    void drain_whoseMemberLeaves_isDone() {
        states.add(State.STATE_UNDER_WAY);
        hasLeft = true;

        CommandRun run = run("members drain g m");

        run.assertSucceeded();
        assertThat(run.output()).contains("Waiting for m?.", "It can be stopped");
    }

    @Test
    void drain_whoseMemberIsReplaced_goesOnWithTheNewOne() {
        members.add("successor");
        states.addAll(List.of(State.STATE_UNSPECIFIED, State.STATE_BLOCKED));
        hasLeft = true;

        run("members drain g m -o json").assertFailed(3, "successor");
    }

    @Test
    void drain_thatSomebodyEnds_fails() {
        run("members drain g m").assertFailed(1, "the drain has ended before it was done");
    }

    @Test
    void table_isFollowedByWhatIsPaused() {
        ListConstraintsResponse.Builder list = ListConstraintsResponse.newBuilder();
        list.addConstraintsBuilder().getConstraintBuilder().getScopeBuilder().addTopics("a");
        list.getPausedBuilder().addPartitionsBuilder().setTopic("a").addAllPartitions(List.of(0, 1, 2, 3));

        assertThat(ConstraintOutput.of("g", list.build()).text())
                .contains("topic a")
                .endsWith("Paused now: a[0-3]");
    }

    private CommandRun run(String command) {
        return CommandRun.of(command + " --timeout 60 --admin 127.0.0.1:" + node.port());
    }

    private static <T> void answer(StreamObserver<T> out, T answer) {
        out.onNext(answer);
        out.onCompleted();
    }

    private final class Scripted extends AdminServiceGrpc.AdminServiceImplBase {
        @Override
        public void drainMembers(
                AdminWire.DrainMembersRequest request, StreamObserver<AdminWire.DrainMembersResponse> out) {
            String found = members.poll();
            if (found == null) {
                out.onError(Status.NOT_FOUND.asRuntimeException());
                return;
            }
            drained = found;
            answer(
                    out,
                    AdminWire.DrainMembersResponse.newBuilder()
                            .addMemberIds(found)
                            .build());
        }

        @Override
        public void listConstraints(GroupRequest request, StreamObserver<ListConstraintsResponse> out) {
            ListConstraintsResponse.Builder list = ListConstraintsResponse.newBuilder();
            State state = states.poll();
            if (state != null && state != State.STATE_UNSPECIFIED) {
                list.addConstraintsBuilder()
                        .setState(state)
                        .setText("Waiting for m" + (char) 27 + ".")
                        .getConstraintBuilder()
                        .addMemberIds(drained);
            }
            answer(out, list.build());
        }

        @Override
        public void describeGroup(GroupRequest request, StreamObserver<GroupDetails> out) {
            GroupDetails.Builder group = GroupDetails.newBuilder();
            group.addMembersBuilder().setMemberId(hasLeft ? "other" : "m");
            answer(out, group.build());
        }
    }
}
