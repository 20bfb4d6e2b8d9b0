package io.muster.cli.client;

import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** What the commands that make several admin calls have in common. */
public final class AdminSteps {
    private static final long PAUSE_MILLIS = 500;

    private AdminSteps() {}

    public static GroupRequest request(String groupId) {
        return GroupRequest.newBuilder().setGroupId(groupId).build();
    }

    /** Waits between two steps. Returns false at once if {@code --timeout} leaves no time for another one. */
    public static boolean pause(AdminServiceBlockingStub stub) {
        Deadline deadline = Objects.requireNonNull(stub.getCallOptions().getDeadline());
        if (deadline.timeRemaining(TimeUnit.MILLISECONDS) < 2 * PAUSE_MILLIS) {
            return false;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        return true;
    }

    /** The call's answer, or empty if it fails with the expected code. Any other failure is thrown. */
    public static <T> Optional<T> tryCall(Supplier<T> call, Status.Code expected) {
        try {
            return Optional.of(call.get());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != expected) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
