package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.groups.output.ConstraintOutput;
import io.muster.cli.groups.output.UncommittedOutput;
import io.muster.core.limit.ShellCommand;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ConstraintProgress;
import io.muster.rpc.proto.AdminWire.ConstraintProgress.State;
import io.muster.support.Printable;
import io.muster.wire.ConstraintCodec;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster groups pause}. */
@Command(
        name = "pause",
        description = "Takes a topic, some partitions or everything from the members, which keep running.",
        footer = {
            "%nExamples:",
            "  muster groups pause orders --topic payments --for 30m --note 'bank is down'",
            "  muster groups pause orders --topic payments:0,4-7",
            "  muster groups pause orders"
        },
        exitCodeList = {
            "0:Done.",
            "1:Refused or failed.",
            "2:Wrong usage.",
            "3:Paused, but a member has not confirmed it within --timeout."
        })
public @SuppressWarnings("NullAway.Init") // picocli sets the fields
final class PauseCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC[:PARTITIONS]",
            description =
                    "A topic, or some of its partitions as in orders:0,4-7. Repeatable. Default: the whole group.")
    private @Nullable List<String> topics;

    @Mixin
    private ConstraintOptions terms;

    @Mixin
    private StartOffsetOption uncommitted;

    @Override
    public Integer call() {
        AdminWire.PauseGroupRequest request = AdminWire.PauseGroupRequest.newBuilder()
                .setGroupId(groupId)
                .setScope(ConstraintCodec.encode(ConstraintCodec.decode(TopicArguments.parse(topics, options))))
                .setDurationMillis(terms.durationMillis(options))
                .setNote(terms.note())
                .setStartOffset(uncommitted.choice(options))
                .setSetBy(Operator.name())
                .build();
        ConstraintWait wait = new ConstraintWait(terms.waits(), options::progress);
        return options.with(nodes -> {
            // A pause may be repeated, so it is retried like a read.
            AdminWire.GroupResponse paused = nodes.read(stub -> stub.pauseGroup(request));
            ConstraintProgress last = nodes.read(stub -> wait.await(stub, node -> progress(node, request.getScope())));
            Output output = new Output(
                    text(last), ConstraintOutput.withProgress(last).put("groupId", groupId), wait.exitCode(last));
            return UncommittedOutput.addTo(output, groupId, paused.getUncommitted());
        });
    }

    private ConstraintProgress progress(AdminServiceBlockingStub stub, AdminWire.PartitionScope scope) {
        return stub.listConstraints(AdminSteps.request(groupId)).getConstraintsList().stream()
                .filter(each -> each.getConstraint().getKind() == AdminWire.Constraint.Kind.KIND_PAUSE)
                .filter(each -> each.getConstraint().getScope().equals(scope))
                .findAny()
                .orElseThrow(() -> new CommandFailure("the pause has ended before the members confirmed it; see "
                        + ShellCommand.of("muster groups history", groupId)));
    }

    private static String text(ConstraintProgress last) {
        return Printable.line(last.getConstraint().getSummary())
                + System.lineSeparator()
                + (last.getState() == State.STATE_DONE
                        ? "No member reads these partitions now."
                        : Printable.line(last.getText()));
    }
}
