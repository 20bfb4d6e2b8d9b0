package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest.Change;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster groups config}. */
@Command(
        name = "config",
        description = "Shows a group's configs, or sets and deletes some in one change. The group need not exist yet.",
        footer = {
            "%nExamples:",
            "  muster groups config orders",
            "  muster groups config orders --set consumer.session.timeout.ms=60000",
            "  muster groups config orders --delete consumer.session.timeout.ms"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class GroupConfigCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Sets one config. Commas are part of the value. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--delete", paramLabel = "NAME", description = "Returns one config to its default. Repeatable.")
    private List<String> deletions = new ArrayList<>();

    @Override
    public Integer call() {
        if (settings.isEmpty() && deletions.isEmpty()) {
            return options.read(this::show);
        }
        AlterGroupConfigsRequest.Builder request =
                AlterGroupConfigsRequest.newBuilder().setGroupId(groupId);
        settings.forEach(setting -> request.addChanges(parse(setting)));
        deletions.forEach(name -> request.addChangesBuilder().setName(name));
        return options.change(stub -> {
            var unused = stub.alterGroupConfigs(request.build());
            return show(stub);
        });
    }

    private Change parse(String setting) {
        String[] parts = setting.split("=", -1);
        // The forms of kafka-configs.sh, a=1,b=2 and a=[x,y], would otherwise pass as a list of odd tags.
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].startsWith("[")) {
            throw options.usageError(
                    "--set must be one NAME=VALUE, with no brackets around a list, but is '" + setting + "'");
        }
        return Change.newBuilder().setName(parts[0]).setValue(parts[1]).build();
    }

    private Output show(AdminServiceBlockingStub stub) {
        DescribeGroupConfigsResponse group = stub.describeGroupConfigs(GroupsCommand.request(groupId));
        Table table = new Table("NAME", "VALUE", "SOURCE", "DEFAULT");
        for (Config config : group.getConfigsList()) {
            table.row(
                    config.getName(),
                    Table.orDash(config.getValue()),
                    config.getSetOnGroup() ? "group" : "default",
                    Table.orDash(config.getDefaultValue()));
        }
        String note = (group.hasMembers() ? "The group has no members in Muster. " : "")
                + "These configs have no effect while Kafka 4's own coordinator runs the group:"
                + " in that case, use kafka-configs.sh at the brokers.";
        boolean mayRunOnBrokers = group.getMembers() == 0;
        return new Output(
                table
                        + (mayRunOnBrokers
                                ? System.lineSeparator().repeat(2) + ExplainOutput.advice("Note: ", note)
                                : ""),
                new Json()
                        .put("groupId", groupId)
                        .putIf(group.hasMembers(), "members", group.getMembers())
                        .putIf(mayRunOnBrokers, "note", note)
                        .putEach("configs", group.getConfigsList(), GroupConfigCommand::json));
    }

    private static Json json(Config config) {
        return new Json()
                .put("name", config.getName())
                .put("value", config.getValue())
                .put("defaultValue", config.getDefaultValue())
                .put("setOnGroup", config.getSetOnGroup());
    }
}
