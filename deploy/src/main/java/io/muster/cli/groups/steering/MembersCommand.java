package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.groups.output.UncommittedOutput;
import io.muster.rpc.proto.AdminWire;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster members}. */
@Command(
        name = "members",
        description = "Drains members, and takes them out of groups.",
        subcommands = {DrainCommand.class, UndrainCommand.class})
public final class MembersCommand {
    @Command(
            name = "remove",
            footer = {"%nExample:", "  muster members remove orders --instance worker-3 --admin muster1:7070"},
            description = "Removes a member; a client that is alive joins again.")
    int remove(
            @Mixin AdminOptions options,
            @Parameters(paramLabel = "GROUP") String groupId,
            @Parameters(
                            paramLabel = "MEMBER",
                            defaultValue = "",
                            description = "Member id, instance id, client id, CLIENT@HOST or Streams process id.")
                    String memberId,
            @Option(names = "--instance", defaultValue = "", description = "Instance id of a static member.")
                    String instanceId) {
        if (memberId.isEmpty() && instanceId.isEmpty()) {
            throw options.usageError("say which member: MEMBER or --instance");
        }
        return options.change(stub -> {
            AdminWire.GroupResponse done = stub.removeMember(AdminWire.RemoveMemberRequest.newBuilder()
                    .setGroupId(groupId)
                    .setMemberId(memberId)
                    .setInstanceId(instanceId)
                    .build());
            String member = memberId.isEmpty() ? instanceId : memberId;
            Output output = new Output(
                    "Member " + member + " is removed from group " + groupId + ".",
                    new Json().put("groupId", groupId).put("removed", member));
            return UncommittedOutput.addTo(output, groupId, done.getUncommitted());
        });
    }
}
