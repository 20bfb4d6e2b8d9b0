package io.muster.cli.groups.steering;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.admin.report.SeekReports;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.AdminSteps;
import io.muster.cli.client.CommandFailure;
import io.muster.cli.client.FailoverClient;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.SeekReport;
import io.muster.rpc.transport.ErrorDetails;
import java.util.Set;
import java.util.function.Function;

/** Starts one seek or skip, and waits for its end. */
final class SeekRun {
    private static final Set<Status.Code> REFUSALS = Set.of(
            Status.Code.INVALID_ARGUMENT,
            Status.Code.FAILED_PRECONDITION,
            Status.Code.NOT_FOUND,
            Status.Code.PERMISSION_DENIED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.UNIMPLEMENTED);

    private final AdminOptions options;
    private final String groupId;
    private String reported = "";
    private boolean mayHaveBegun;

    SeekRun(AdminOptions options, String groupId) {
        this.options = options;
        this.groupId = groupId;
    }

    /** The id makes the request safe to repeat, so it is retried like a read. A new command would have another id. */
    SeekReport begin(FailoverClient nodes, boolean execute, Function<AdminServiceBlockingStub, SeekReport> call) {
        try {
            return nodes.read(stub -> send(stub, execute, call));
        } catch (CommandFailure e) {
            throw mayHaveBegun
                    ? new CommandFailure(e.getMessage()
                            + " (the seek may have begun: see muster groups seek --status before you repeat it)")
                    : e;
        }
    }

    private SeekReport send(
            AdminServiceBlockingStub stub, boolean execute, Function<AdminServiceBlockingStub, SeekReport> call) {
        try {
            return call.apply(stub);
        } catch (StatusRuntimeException e) {
            mayHaveBegun |= execute
                    && !REFUSALS.contains(e.getStatus().getCode())
                    && !ErrorDetails.reasonOf(e).equals("OFFSETS_UNAVAILABLE");
            throw e;
        }
    }

    /** Whoever is told only that a node did not answer would seek again, and shift twice. */
    Output follow(FailoverClient nodes, SeekReport first) {
        if (!SeekOutput.isUnderWay(first)) {
            return SeekOutput.of(groupId, first);
        }
        try {
            return SeekOutput.of(
                    groupId,
                    SeekReports.withExpectedWarnings(nodes.read(stub -> await(stub, first.getSeekId())), first)
                            .toBuilder()
                            .setUncommitted(first.getUncommitted())
                            .addAllAtRiskOnFailure(first.getAtRiskOnFailureList())
                            .build());
        } catch (CommandFailure e) {
            throw new CommandFailure("the seek has begun, but its end is not known: " + e.getMessage()
                    + " (see muster groups seek --status and muster groups history before you repeat it)");
        }
    }

    /** Returns the last report, which is still under way if {@code --timeout} has run out. */
    private SeekReport await(AdminServiceBlockingStub stub, String seekId) {
        while (true) {
            SeekReport report = stub.getSeek(AdminSteps.request(groupId));
            if (!report.getSeekId().equals(seekId)) {
                throw new CommandFailure("another seek has followed it");
            }
            if (SeekOutput.isUnderWay(report) && !report.getText().equals(reported)) {
                reported = report.getText();
                options.progress(reported);
            }
            if (!SeekOutput.isUnderWay(report) || !AdminSteps.pause(stub)) {
                return report;
            }
        }
    }
}
