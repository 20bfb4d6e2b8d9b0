package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.WatchOption;
import io.muster.core.value.Durations;
import io.muster.core.value.FreezeState;
import io.muster.rpc.proto.AdminWire;
import io.muster.server.config.yaml.ConfigDurations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code muster groups} that explain, predict and freeze rebalances. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class ExplainCommands {
    private ExplainCommands() {}

    private abstract static class OfGroup implements Callable<Integer> {
        @Mixin
        AdminOptions options;

        @Parameters(paramLabel = "GROUP")
        String groupId;

        AdminWire.GroupRequest request() {
            return GroupsCommand.request(groupId);
        }
    }

    @Command(
            name = "explain",
            description = "In words: what a group is doing, what it waits for, why it rebalanced, and what to try.",
            footer = {
                "%nExamples:",
                "  muster groups explain orders --admin muster1:7070",
                "  muster groups explain orders --watch"
            },
            exitCodeList = {"0:Done.", "1:Refused or failed.", "2:Wrong usage.", "3:The group has a problem."})
    static final class ExplainCommand extends OfGroup {
        @Mixin
        private WatchOption watch;

        @Override
        public Integer call() {
            return options.read(
                    watch, stub -> stub.watchGroup(request()), stub -> ExplainOutput.of(stub.explainGroup(request())));
        }
    }

    @Command(
            name = "refusals",
            description = "The errors that a group's clients got during the last day. Works without a quorum.",
            footer = {"%nExample:", "  muster groups refusals orders --admin muster1:7070"})
    static final class RefusalsCommand extends OfGroup {
        @Override
        public Integer call() {
            return options.read(stub ->
                    RefusalOutput.of(groupId, stub.listRefusals(request()).getRefusalsList()));
        }
    }

    @Command(
            name = "what-if",
            description = "The assignment that would follow a change, with the moves counted. Changes nothing.",
            footer = {
                "%nExamples:",
                "  muster groups what-if orders --add 2",
                "  muster groups what-if orders --remove billing-3 --assignor range"
            })
    static final class WhatIfCommand extends OfGroup {
        @Option(names = "--add", paramLabel = "COUNT", description = "Adds consumers, or Streams instances.")
        private int add;

        @Option(
                names = "--threads",
                paramLabel = "COUNT",
                description = "Threads of each added Streams instance. Default: as many as the largest has.")
        private int threads;

        @Option(
                names = "--remove",
                split = ",",
                paramLabel = "MEMBER",
                description = "Removes members by member id, instance id or Streams process id.")
        private List<String> remove = new ArrayList<>();

        @Option(
                names = "--assignor",
                defaultValue = "",
                paramLabel = "NAME",
                description = "uniform or range; for Streams, sticky or highly_available. Default: the group's.")
        private String assignor;

        @Override
        public Integer call() {
            AdminWire.WhatIfRequest request = AdminWire.WhatIfRequest.newBuilder()
                    .setGroupId(groupId)
                    .setAdd(add)
                    .setThreads(threads)
                    .addAllRemove(remove)
                    .setAssignor(assignor)
                    .build();
            return options.read(stub -> WhatIfOutput.of(stub.whatIf(request)));
        }
    }

    @Command(
            name = "freeze",
            description =
                    "For planned restarts: keeps a leaver's assignment for its successor, and moves nothing else.",
            footer = {
                "%nExamples:",
                "  muster groups freeze orders --for 15m --note 'release 4.2'",
                "  muster groups freeze orders --for 5m --keep-lost"
            })
    static final class FreezeCommand extends OfGroup {
        @Option(
                names = "--for",
                defaultValue = "10m",
                paramLabel = "DURATION",
                description = "From now, such as 90s, 15m or 2h; at most 24h. Default 10m.")
        private String duration;

        @Option(
                names = "--keep-lost",
                description = "Also keeps the assignments of members that time out. Nobody processes them meanwhile.")
        private boolean keepLost;

        @Option(
                names = "--note",
                defaultValue = "",
                paramLabel = "TEXT",
                description = "Shown in the history and by explain.")
        private String note;

        @Override
        public Integer call() {
            int millis = ConfigDurations.parse(duration)
                    .filter(given -> !given.isZero() && given.compareTo(Duration.ofMillis(FreezeState.MAX_MILLIS)) <= 0)
                    .map(given -> (int) given.toMillis())
                    .orElseThrow(() -> options.usageError(
                            "--for must be a duration such as 90s, 15m or 2h, at most 24h, but is '" + duration + "'"));
            return options.change(stub -> {
                var unused = stub.freezeGroup(AdminWire.FreezeGroupRequest.newBuilder()
                        .setGroupId(groupId)
                        .setDurationMillis(millis)
                        .setKeepLost(keepLost)
                        .setNote(note)
                        .build());
                return new Output(
                        "Group " + groupId + " is frozen for " + Durations.text(millis)
                                + ". Nobody processes the partitions of a member that "
                                + (keepLost ? "leaves or times out" : "leaves") + " until its successor joins.",
                        new Json()
                                .put("durationMillis", millis)
                                .put("frozen", groupId)
                                .put("keepLost", keepLost));
            });
        }
    }

    @Command(
            name = "thaw",
            description = "Ends a freeze. The group rebalances once.",
            footer = {"%nExample:", "  muster groups thaw orders --admin muster1:7070"})
    static final class ThawCommand extends OfGroup {
        @Override
        public Integer call() {
            return options.change(stub -> {
                var unused = stub.thawGroup(request());
                return new Output("Group " + groupId + " is not frozen now.", Map.of("thawed", groupId));
            });
        }
    }
}
