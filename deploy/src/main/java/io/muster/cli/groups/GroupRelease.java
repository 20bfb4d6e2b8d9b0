package io.muster.cli.groups;

import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cli.client.CommandFailure;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.transport.ErrorDetails;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Gives one group back to the brokers, step by step. */
final class GroupRelease {
    private static final long PAUSE_MILLIS = 500;

    private final AdminWire.GroupRequest request;
    private final boolean awaitsMembers;
    private boolean accepted;

    GroupRelease(String groupId, boolean awaitsMembers) {
        this.request = GroupsCommand.request(groupId);
        this.awaitsMembers = awaitsMembers;
    }

    /** Returns once the group is released, and reports what it waits for meanwhile. */
    void run(AdminServiceBlockingStub stub, Consumer<String> progress) {
        progress.accept("Releasing group " + request.getGroupId() + ".");
        String reported = "";
        for (Optional<String> awaited = step(stub); awaited.isPresent(); awaited = step(stub)) {
            if (!awaited.get().equals(reported)) {
                reported = awaited.get();
                progress.accept(reported);
            }
            if (!pause(stub)) {
                throw new CommandFailure("group " + request.getGroupId() + " was not released within --timeout");
            }
        }
    }

    /**
     * Returns what the release still waits for, or empty if it is complete.
     *
     * @throws CommandFailure if the group has members, and they are not to be waited for
     */
    Optional<String> step(AdminServiceBlockingStub stub) {
        accepted = accepted || tryRelease(stub);
        return accepted ? awaitedDowngrade(stub) : Optional.of(obstacle(stub.describeGroup(request)));
    }

    /** Waits between two steps. Returns false at once if {@code --timeout} leaves no time for another one. */
    static boolean pause(AdminServiceBlockingStub stub) {
        Deadline deadline = Objects.requireNonNull(stub.getCallOptions().getDeadline());
        if (deadline.timeRemaining(TimeUnit.MILLISECONDS) < 2 * PAUSE_MILLIS) {
            return false;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        return true;
    }

    /** Returns false after a refusal, which means that Muster still owns the group. */
    private boolean tryRelease(AdminServiceBlockingStub stub) {
        try {
            var unused = stub.releaseGroup(request);
            return true;
        } catch (StatusRuntimeException e) {
            String reason = ErrorDetails.reasonOf(e);
            boolean hasMembers = reason.equals(GroupError.NON_EMPTY_GROUP.name());
            if (hasMembers && !awaitsMembers) {
                throw new CommandFailure(
                        "The group is not empty. Stop its clients; --wait waits until they have left.");
            }
            if (!hasMembers && !reason.equals(GroupError.COORDINATOR_NOT_AVAILABLE.name())) {
                throw e;
            }
            return false;
        }
    }

    /** A group of classic members is gone once each has asked to rejoin. */
    private Optional<String> awaitedDowngrade(AdminServiceBlockingStub stub) {
        try {
            GroupDetails group = stub.describeGroup(request);
            return isDowngrading(group) ? Optional.of(group.getWaiting(0)) : Optional.empty();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A consumer group waits for nothing but a migration. */
    private static boolean isDowngrading(GroupDetails group) {
        return group.getType() == AdminWire.GroupType.GROUP_TYPE_CONSUMER && group.getWaitingCount() > 0;
    }

    private static String obstacle(GroupDetails group) {
        return group.getMembersCount() > 0
                ? "Waiting for " + group.getMembersCount() + " member(s) to leave."
                : "Waiting for the brokers. The claim: " + group.getClaim().getDetail();
    }
}
