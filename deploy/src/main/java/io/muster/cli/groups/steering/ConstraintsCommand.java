package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.WatchOption;
import io.muster.cli.groups.output.ConstraintOutput;
import io.muster.cli.groups.output.UncommittedOutput;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code muster groups constraints}. */
@Command(
        name = "constraints",
        description = "A group's pauses and drains: who set them, until when, and how far they have come.",
        footer = {"%nExample:", "  muster groups constraints orders --watch"})
public @SuppressWarnings("NullAway.Init") // picocli sets the fields
final class ConstraintsCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Mixin
    private WatchOption watch;

    @Override
    public Integer call() {
        GroupRequest group = AdminSteps.request(groupId);
        return options.read(
                watch,
                stub -> stub.watchGroup(group),
                stub -> ConstraintOutput.of(groupId, stub.listConstraints(group)));
    }

    /** The answer of a command that has ended some pauses or drains: those that are left. */
    static Output remaining(AdminServiceBlockingStub stub, String groupId, GroupResponse ended) {
        Output left = ConstraintOutput.of(groupId, stub.listConstraints(AdminSteps.request(groupId)));
        return UncommittedOutput.addTo(left, groupId, ended.getUncommitted());
    }
}
