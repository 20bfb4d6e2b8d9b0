package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.cli.groups.output.ExplainOutput;
import io.muster.core.limit.ShellCommand;
import io.muster.core.state.GroupConfigDefinition;
import io.muster.core.state.GroupConfigDefinition.ValueType;
import io.muster.core.state.GroupConfigs;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest.Change;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse.Config;
import io.muster.server.config.yaml.ConfigDurations;
import io.muster.server.config.yaml.ConfigScalars;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
            description = "Sets one config; also as 60s or yes. Commas are part of the value. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--delete", paramLabel = "NAME", description = "Returns one config to its default. Repeatable.")
    private List<String> deletions = new ArrayList<>();

    @Override
    public Integer call() {
        if (settings.isEmpty() && deletions.isEmpty()) {
            return options.read(stub -> show(stub.describeGroupConfigs(AdminSteps.request(groupId))));
        }
        AlterGroupConfigsRequest.Builder request =
                AlterGroupConfigsRequest.newBuilder().setGroupId(groupId);
        settings.forEach(setting -> request.addChanges(parse(setting)));
        deletions.forEach(name -> request.addChangesBuilder().setName(name.strip()));
        return options.change(stub -> {
            var _ = stub.alterGroupConfigs(request.build());
            DescribeGroupConfigsResponse group = stub.describeGroupConfigs(AdminSteps.request(groupId));
            group.getConfigsList().stream()
                    .filter(config -> config.getIgnored()
                            && request.getChangesList().stream()
                                    .anyMatch(change -> change.getName().equals(config.getName())))
                    .forEach(config -> options.progress(withoutEffect(config.getName())));
            return show(group);
        });
    }

    private Change parse(String setting) {
        String[] parts = Stream.of(setting.split("=", -1)).map(String::strip).toArray(String[]::new);
        // The forms of kafka-configs.sh, a=1,b=2 and a=[x,y], would otherwise pass as a list of odd tags.
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].startsWith("[")) {
            throw options.usageError(
                    "--set must be one NAME=VALUE, with no brackets around a list, but is '" + setting + "'");
        }
        return Change.newBuilder()
                .setName(parts[0])
                .setValue(inKafkasSpelling(parts[0], parts[1]))
                .build();
    }

    /** Takes what a node's file takes, except that a leading zero means nothing. The node judges all other values. */
    static String inKafkasSpelling(String name, String value) {
        // A newer node may know a name that this release does not.
        ValueType type =
                GroupConfigs.find(name).map(GroupConfigDefinition::type).orElse(ValueType.INT);
        Optional<?> meant = switch (type) {
            case BOOLEAN -> ConfigScalars.flag(value);
            case INT, LONG ->
                ConfigDurations.parse(value)
                        .filter(time -> name.endsWith(".ms"))
                        .map(time -> BigInteger.valueOf(time.toMillis()))
                        .or(() -> value.matches("[-+]?0.*") ? Optional.empty() : ConfigScalars.number(value));
            case STRING, LIST -> Optional.empty();
        };
        return meant.map(Object::toString)
                .filter(text -> !text.equalsIgnoreCase(value))
                .orElse(value);
    }

    private static String withoutEffect(String name) {
        String type = name.startsWith("streams.") ? "consumer" : "streams";
        String meant = type + name.substring(name.indexOf('.'));
        return "Warning: " + name + " has no effect on a " + type + " group."
                + (GroupConfigs.all().contains(meant) ? " Did you mean " + meant + "?" : "");
    }

    private Output show(DescribeGroupConfigsResponse group) {
        Table table = new Table("NAME", "VALUE", "SOURCE", "DEFAULT");
        for (Config config : group.getConfigsList()) {
            table.row(
                    config.getName(),
                    Table.orDash(config.getValue()),
                    config.getIgnored() ? "ignored" : config.getSetOnGroup() ? "group" : "default",
                    Table.orDash(config.getDefaultValue()));
        }
        boolean adopts = group.getConfigsList().stream()
                .anyMatch(config -> config.getName().equals(GroupConfigs.CONSUMER_ADOPT_CLASSIC)
                        && config.getSetOnGroup()
                        && Boolean.parseBoolean(config.getValue()));
        String note = adopts
                ? "Muster adopts the group as soon as it can. To check: "
                        + ShellCommand.of("muster groups explain", groupId)
                : "The group has no members in Muster. These configs have no effect while Kafka 4's own coordinator runs the group:"
                        + " in that case, use kafka-configs.sh at the brokers. Only consumer.stuck.after.ms applies to a group that Muster watches there.";
        boolean mayRunOnBrokers = group.getMembers() == 0;
        return new Output(
                table
                        + (mayRunOnBrokers
                                ? System.lineSeparator().repeat(2) + ExplainOutput.advice("Note: ", note)
                                : ""),
                new Json()
                        .put("groupId", groupId)
                        .put("members", group.getMembers())
                        .putIf(mayRunOnBrokers, "note", note)
                        .putEach("configs", group.getConfigsList(), GroupConfigCommand::json));
    }

    private static Json json(Config config) {
        return new Json()
                .put("name", config.getName())
                .put("value", config.getValue())
                .put("defaultValue", config.getDefaultValue())
                .putIf(config.getIgnored(), "ignored", true)
                .put("setOnGroup", config.getSetOnGroup());
    }
}
