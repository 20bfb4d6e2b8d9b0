package io.muster.cli.groups;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.client.FailoverClient;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.ControlSeekRequest;
import io.muster.rpc.proto.AdminWire.SeekGroupRequest;
import io.muster.rpc.proto.AdminWire.SeekReport;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster groups seek}. */
@Command(
        name = "seek",
        description = "Resets or skips offsets while the group runs. Shows a preview, unless --execute is given.",
        footer = {
            "%nExamples:",
            "  muster groups seek orders --topic payments:3 --shift-by 1",
            "  muster groups seek orders --topic payments:3 --to-offset 4712 --execute --force",
            "  muster groups seek orders --all-topics --to-datetime 2026-03-01T08:00:00Z --execute",
            "  muster groups seek wordcount --task 0_3 --to-latest --execute",
            "  muster groups seek orders --status"
        },
        exitCodeList = {
            "0:Done.",
            "1:Refused or failed.",
            "2:Wrong usage.",
            "3:The seek is still under way, and goes on without this command."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class SeekCommand implements Callable<Integer> {
    private static final Set<Status.Code> REFUSALS = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.FAILED_PRECONDITION,
            Status.Code.NOT_FOUND,
            Status.Code.PERMISSION_DENIED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.UNIMPLEMENTED);

    @Mixin
    private AdminOptions options;

    @Parameters(paramLabel = "GROUP")
    private String groupId;

    @Mixin
    private SeekTarget target;

    @Option(names = "--execute", description = "Sets the offsets, and waits for that up to --timeout.")
    private boolean execute;

    @Option(names = "--dry-run", description = "Only shows the preview. This is the default.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "Removes members that keep the partitions for two heartbeat intervals."
                    + " Alone, it does so for the seek that is under way.")
    private boolean force;

    @Option(names = "--status", description = "Shows the group's latest seek.")
    private boolean status;

    @Option(names = "--cancel", description = "Gives up the seek that is under way.")
    private boolean cancel;

    @Option(names = "--note", defaultValue = "", paramLabel = "TEXT", description = "Shown in the history.")
    private String note;

    private String reported = "";
    private boolean mayHaveBegun;

    @Override
    public Integer call() {
        if (target.isGiven() || execute || dryRun || !note.isEmpty() || !(status || cancel || force)) {
            return seek();
        }
        if (Stream.of(status, cancel, force).filter(given -> given).count() > 1) {
            throw options.usageError("give only one of --status, --cancel and --force");
        }
        if (status) {
            return options.read(stub -> SeekOutput.of(groupId, latest(stub)));
        }
        return cancel ? options.with(this::cancel) : options.with(this::force);
    }

    private int seek() {
        if (status || cancel) {
            throw options.usageError("--status and --cancel are about the latest seek, and take only the group");
        }
        if (execute && dryRun) {
            throw options.usageError("give either --execute or --dry-run");
        }
        SeekGroupRequest request = target.request(options)
                .setGroupId(groupId)
                .setExecute(execute)
                .setForce(force)
                .setNote(note)
                .setSetBy(Operator.name())
                .setSeekId(UUID.randomUUID().toString())
                .build();
        return options.with(nodes -> follow(nodes, begin(nodes, request)));
    }

    /** The id makes the request safe to repeat, so it is retried like a read. A new command would have another id. */
    private SeekReport begin(FailoverClient nodes, SeekGroupRequest request) {
        try {
            return nodes.read(stub -> send(stub, request));
        } catch (CommandFailure e) {
            throw mayHaveBegun
                    ? new CommandFailure(
                            e.getMessage() + " (the seek may have begun: see --status before you repeat it)")
                    : e;
        }
    }

    private SeekReport send(AdminServiceBlockingStub stub, SeekGroupRequest request) {
        try {
            return stub.seekGroup(request);
        } catch (StatusRuntimeException e) {
            mayHaveBegun |= execute && !REFUSALS.contains(e.getStatus().getCode());
            throw e;
        }
    }

    private Output force(FailoverClient nodes) {
        return follow(nodes, control(nodes, ControlSeekRequest.Action.ACTION_FORCE));
    }

    private Output cancel(FailoverClient nodes) {
        SeekReport report = control(nodes, ControlSeekRequest.Action.ACTION_CANCEL);
        Output output = SeekOutput.of(groupId, report);
        return new Output(output.text(), output.value(), report.getStage() == SeekReport.Stage.STAGE_CANCELLED ? 0 : 1);
    }

    private SeekReport control(FailoverClient nodes, ControlSeekRequest.Action action) {
        SeekReport running = nodes.read(this::latest);
        if (!SeekOutput.isUnderWay(running)) {
            throw new CommandFailure("no seek is under way in group " + groupId);
        }
        return nodes.read(stub -> stub.controlSeek(ControlSeekRequest.newBuilder()
                .setGroupId(groupId)
                .setSeekId(running.getSeekId())
                .setAction(action)
                .setSetBy(Operator.name())
                .build()));
    }

    /** Whoever is told only that a node did not answer would seek again, and shift twice. */
    private Output follow(FailoverClient nodes, SeekReport first) {
        if (!SeekOutput.isUnderWay(first)) {
            return SeekOutput.of(groupId, first);
        }
        try {
            return SeekOutput.of(groupId, nodes.read(stub -> await(stub, first.getSeekId())));
        } catch (CommandFailure e) {
            throw new CommandFailure("the seek has begun, but its end is not known: " + e.getMessage()
                    + " (see --status and muster groups history before you repeat it)");
        }
    }

    /** Returns the last report, which is still under way if {@code --timeout} has run out. */
    private SeekReport await(AdminServiceBlockingStub stub, String seekId) {
        while (true) {
            SeekReport report = latest(stub);
            if (!report.getSeekId().equals(seekId)) {
                throw new CommandFailure("another seek has followed it");
            }
            if (SeekOutput.isUnderWay(report) && !report.getText().equals(reported)) {
                reported = report.getText();
                options.progress(reported);
            }
            if (!SeekOutput.isUnderWay(report) || !GroupRelease.pause(stub)) {
                return report;
            }
        }
    }

    private SeekReport latest(AdminServiceBlockingStub stub) {
        return stub.getSeek(GroupsCommand.request(groupId));
    }
}
