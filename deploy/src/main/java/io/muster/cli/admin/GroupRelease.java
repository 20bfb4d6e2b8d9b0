package io.muster.cli.admin;

import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.muster.core.GroupError;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.transport.ErrorDetails;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Gives a group back to the brokers, and says what it waits for meanwhile. */
final class GroupRelease {
    private static final long PAUSE_MILLIS = 500;

    private final AdminWire.GroupRequest request;
    private final boolean awaitsMembers;
    private final Consumer<String> progress;
    private String lastStep = "";

    GroupRelease(AdminWire.GroupRequest request, boolean awaitsMembers, Consumer<String> progress) {
        this.request = request;
        this.awaitsMembers = awaitsMembers;
        this.progress = progress;
    }

    /** Sends the request again only after a refusal, which says that the group is still Muster's. */
    void run(AdminServiceBlockingStub stub) {
        progress.accept("Releasing group " + request.getGroupId() + ".");
        while (true) {
            try {
                var unused = stub.releaseGroup(request);
                return;
            } catch (StatusRuntimeException e) {
                String reason = ErrorDetails.reasonOf(e);
                boolean hasMembers = reason.equals(GroupError.NON_EMPTY_GROUP.name());
                if (hasMembers && !awaitsMembers) {
                    throw new AdminFailure(
                            "The group is not empty. Stop its clients; --wait waits until they have left.");
                }
                if (!hasMembers && !reason.equals(GroupError.COORDINATOR_NOT_AVAILABLE.name())) {
                    throw e;
                }
            }
            report(stub.describeGroup(request));
            pause(Objects.requireNonNull(stub.getCallOptions().getDeadline()));
        }
    }

    private void report(GroupDetails group) {
        String step = group.getMembersCount() > 0
                ? "Waiting for " + group.getMembersCount() + " member(s) to leave."
                : "Waiting for the brokers. The claim: " + group.getClaim().getDetail();
        if (!step.equals(lastStep)) {
            lastStep = step;
            progress.accept(step);
        }
    }

    private void pause(Deadline deadline) {
        if (deadline.timeRemaining(TimeUnit.MILLISECONDS) < 2 * PAUSE_MILLIS) {
            throw new AdminFailure("group " + request.getGroupId() + " was not released within --timeout");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
    }
}
