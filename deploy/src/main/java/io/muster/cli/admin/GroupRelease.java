package io.muster.cli.admin;

import io.grpc.Deadline;
import io.grpc.Status;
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
                break;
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
            pause(stub);
        }
        awaitClassicMembers(stub);
    }

    /** A group of classic members is gone once each has asked to rejoin. */
    private void awaitClassicMembers(AdminServiceBlockingStub stub) {
        try {
            for (GroupDetails group = stub.describeGroup(request);
                    isOnItsWayBack(group);
                    group = stub.describeGroup(request)) {
                report(group.getWaiting(0));
                pause(stub);
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
    }

    /** A consumer group waits for nothing but a migration. */
    private static boolean isOnItsWayBack(GroupDetails group) {
        return group.getType() == AdminWire.GroupType.GROUP_TYPE_CONSUMER && group.getWaitingCount() > 0;
    }

    private void report(GroupDetails group) {
        report(
                group.getMembersCount() > 0
                        ? "Waiting for " + group.getMembersCount() + " member(s) to leave."
                        : "Waiting for the brokers. The claim: "
                                + group.getClaim().getDetail());
    }

    private void report(String step) {
        if (!step.equals(lastStep)) {
            lastStep = step;
            progress.accept(step);
        }
    }

    private void pause(AdminServiceBlockingStub stub) {
        Deadline deadline = Objects.requireNonNull(stub.getCallOptions().getDeadline());
        if (deadline.timeRemaining(TimeUnit.MILLISECONDS) < 2 * PAUSE_MILLIS) {
            throw new AdminFailure("group " + request.getGroupId() + " was not released within --timeout");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
    }
}
