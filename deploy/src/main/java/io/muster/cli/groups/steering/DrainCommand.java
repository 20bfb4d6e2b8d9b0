package io.muster.cli.groups.steering;

import io.grpc.Status;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.cli.groups.output.UncommittedOutput;
import io.muster.core.limit.ShellCommand;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ConstraintProgress;
import io.muster.rpc.proto.AdminWire.ConstraintProgress.State;
import io.muster.support.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster members drain}. */
@Command(
        name = "drain",
        description =
                "Moves a member's work to the others, after a warm-up if it has state, and returns when that is done.",
        footer = {
            "%nExamples:",
            "  muster members drain orders billing-3",
            "  muster members drain wordcount --host 10.0.0.7 --timeout 10m"
        },
        exitCodeList = {
            "0:Done.",
            "1:Refused or failed.",
            "2:Wrong usage.",
            "3:The drain is in force, but --timeout ran out, or no other member can take the work."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class DrainCommand implements Callable<Integer> {
    private static final List<State> SLOWEST_FIRST =
            List.of(State.STATE_UNDER_WAY, State.STATE_BLOCKED, State.STATE_DONE);

    @Mixin
    private AdminOptions options;

    @Parameters(index = "0", paramLabel = "GROUP")
    private String groupId;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "MEMBER",
            description = "Member id, instance id, Streams process id or client id.")
    private String member = "";

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "The members that connect from this address, or whose application.server has this host.")
    private String host = "";

    @Mixin
    private ConstraintOptions terms;

    @Mixin
    private StartOffsetOption uncommitted;

    /** The members that the command waits for. */
    private List<String> ids = List.of();

    @Override
    public Integer call() {
        if (member.isEmpty() && host.isEmpty()) {
            throw options.usageError("say which members: MEMBER or --host");
        }
        AdminWire.DrainMembersRequest request = AdminWire.DrainMembersRequest.newBuilder()
                .setGroupId(groupId)
                .setMember(member)
                .setHost(host)
                .setDurationMillis(terms.durationMillis(options))
                .setNote(terms.note())
                .setStartOffset(uncommitted.choice(options))
                .setSetBy(Operator.name())
                .build();
        ConstraintWait wait = new ConstraintWait(terms.waits(), options::progress);
        return options.with(nodes -> {
            // A drain may be repeated, so it is retried like a read.
            AdminWire.DrainMembersResponse drained = nodes.read(stub -> stub.drainMembers(request));
            ids = drained.getMemberIdsList();
            ConstraintProgress last = nodes.read(stub -> wait.await(stub, node -> progress(node, request)));
            Json json = new Json()
                    .put("groupId", groupId)
                    .put("memberIds", ids)
                    .put("state", EnumNames.constant(last.getState()))
                    .put("progress", last.getText());
            Output output = new Output(Printable.line(text(last)), json, wait.exitCode(last));
            return UncommittedOutput.addTo(output, groupId, drained.getUncommitted());
        });
    }

    /** A later drain may have taken some of the members over. */
    private ConstraintProgress progress(AdminServiceBlockingStub stub, AdminWire.DrainMembersRequest request) {
        Set<String> undrained = new HashSet<>(ids);
        List<ConstraintProgress> drains = new ArrayList<>();
        for (ConstraintProgress each :
                stub.listConstraints(AdminSteps.request(groupId)).getConstraintsList()) {
            if (undrained.removeAll(new HashSet<>(each.getConstraint().getMemberIdsList()))) {
                drains.add(each);
            }
        }
        if (undrained.isEmpty()) {
            return drains.stream()
                    .min(Comparator.comparingInt(each -> SLOWEST_FIRST.indexOf(each.getState())))
                    .orElse(ConstraintProgress.newBuilder()
                            .setState(State.STATE_DONE)
                            .build());
        }
        if (hasAnyOf(stub, undrained)) {
            throw new CommandFailure(
                    "the drain has ended before it was done; see " + ShellCommand.of("muster groups history", groupId));
        }
        ids = drainAgain(stub, request);
        return progress(stub, request);
    }

    /** A member has left, and its process may have a new one by now, as when Kafka Streams replaces a thread. */
    private static List<String> drainAgain(AdminServiceBlockingStub stub, AdminWire.DrainMembersRequest request) {
        return AdminSteps.tryCall(() -> stub.drainMembers(request), Status.Code.NOT_FOUND)
                .orElse(AdminWire.DrainMembersResponse.getDefaultInstance())
                .getMemberIdsList();
    }

    private boolean hasAnyOf(AdminServiceBlockingStub stub, Set<String> memberIds) {
        return stub.describeGroup(AdminSteps.request(groupId)).getMembersList().stream()
                .anyMatch(each -> memberIds.contains(each.getMemberId()));
    }

    private String text(ConstraintProgress last) {
        if (last.getState() != State.STATE_DONE) {
            return "The drain is in force, but not done. " + last.getText();
        }
        String who = member.isEmpty() ? host : member;
        return "The work of " + who + (ids.size() > 1 ? " (" + ids.size() + " members)" : "")
                + " has moved. It can be stopped.";
    }
}
