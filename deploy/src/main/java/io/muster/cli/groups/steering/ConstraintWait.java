package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminSteps;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.ConstraintProgress;
import java.util.function.Consumer;
import java.util.function.Function;

/** Follows a pause or drain until it is no longer under way. One instance may go on at another node. */
final class ConstraintWait {
    /** The exit code if the constraint is stored, but the members have not followed it. */
    private static final int UNFINISHED = 3;

    private final boolean waits;
    private final Consumer<String> report;
    private String reported = "";

    ConstraintWait(boolean waits, Consumer<String> report) {
        this.waits = waits;
        this.report = report;
    }

    /** Returns the last progress, which is still under way if {@code --timeout} has run out. */
    ConstraintProgress await(
            AdminServiceBlockingStub stub, Function<AdminServiceBlockingStub, ConstraintProgress> read) {
        ConstraintProgress progress = read.apply(stub);
        while (waits && progress.getState() == ConstraintProgress.State.STATE_UNDER_WAY) {
            if (!progress.getText().equals(reported)) {
                reported = progress.getText();
                report.accept(reported);
            }
            if (!AdminSteps.pause(stub)) {
                break;
            }
            progress = read.apply(stub);
        }
        return progress;
    }

    int exitCode(ConstraintProgress last) {
        return !waits || last.getState() == ConstraintProgress.State.STATE_DONE ? 0 : UNFINISHED;
    }
}
