package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.rpc.proto.AdminWire.SkipRecordRequest;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster groups skip}. */
@Command(
        name = "skip",
        description = "Skips one record, and no other, while the group runs. Does nothing if the group is past it.",
        footer = {
            "%nExample, with the topic, partition and offset from the application's log:",
            "  muster groups skip orders --topic payments --partition 3 --offset 4711"
        },
        exitCodeList = {
            "0:The group is past the record.",
            "1:Refused or failed.",
            "2:Wrong usage.",
            "3:The skip is still under way. Follow it with muster groups seek GROUP --status."
        })
public @SuppressWarnings("NullAway.Init") // picocli sets the fields
final class SkipCommand implements Callable<Integer> {
    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Option(names = "--topic", required = true, paramLabel = "TOPIC", description = "The record's topic.")
    private String topic;

    @Option(names = "--partition", required = true, paramLabel = "N", description = "The record's partition.")
    private int partition;

    @Option(names = "--offset", required = true, paramLabel = "OFFSET", description = "The record's own offset.")
    private long offset;

    @Option(
            names = "--drop-preceding",
            paramLabel = "COUNT",
            description = "Also drops up to this many uncommitted records before it.")
    private long dropPreceding;

    @Option(names = "--dry-run", description = "Only shows what would be skipped.")
    private boolean dryRun;

    @Option(names = "--execute", description = "Skips the record. This is the default.")
    private boolean execute;

    @Option(names = "--force", description = "Removes a member that keeps the partition for two heartbeat intervals.")
    private boolean force;

    @Option(names = "--note", defaultValue = "", paramLabel = "TEXT", description = "Shown in the history.")
    private String note;

    @Override
    public Integer call() {
        if (execute && dryRun) {
            throw options.usageError("give either --execute or --dry-run");
        }
        if (partition < 0 || offset < 0 || dropPreceding < 0) {
            throw options.usageError("--partition, --offset and --drop-preceding must not be negative");
        }
        SkipRecordRequest request = SkipRecordRequest.newBuilder()
                .setGroupId(groupId)
                .setTopic(topic)
                .setPartition(partition)
                .setOffset(offset)
                .setDropPreceding(dropPreceding)
                .setDryRun(dryRun)
                .setForce(force)
                .setNote(note)
                .setSetBy(Operator.name())
                .setSeekId(UUID.randomUUID().toString())
                .build();
        SeekRun run = new SeekRun(options, groupId);
        return options.with(nodes -> run.follow(nodes, run.begin(nodes, !dryRun, stub -> stub.skipRecord(request))));
    }
}
