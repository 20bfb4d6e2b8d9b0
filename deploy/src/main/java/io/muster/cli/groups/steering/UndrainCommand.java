package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.rpc.proto.AdminWire;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster members undrain}. */
@Command(
        name = "undrain",
        description = "Lets drained or quarantined members have work again; all of them, unless some are named.",
        footer = {"%nExample:", "  muster members undrain orders billing-3"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class UndrainCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(index = "0", paramLabel = "GROUP")
    private String groupId;

    @Parameters(index = "1", arity = "0..1", paramLabel = "MEMBER", description = "As for drain.")
    private String member = "";

    @Option(names = "--host", paramLabel = "ADDRESS", description = "As for drain.")
    private String host = "";

    @Override
    public Integer call() {
        AdminWire.UndrainMembersRequest request = AdminWire.UndrainMembersRequest.newBuilder()
                .setGroupId(groupId)
                .setMember(member)
                .setHost(host)
                .setSetBy(Operator.name())
                .build();
        // Ending a drain twice does no harm, so it is retried like a read.
        return options.read(stub -> ConstraintsCommand.remaining(stub, groupId, stub.undrainMembers(request)));
    }
}
