package io.muster.admin.call;

import com.google.protobuf.Message;
import com.google.rpc.BadRequest;
import com.google.rpc.ResourceInfo;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.transport.ErrorDetails;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns refusals and failures into gRPC statuses with readable messages. */
public final class AdminErrors {
    private AdminErrors() {}

    /** Returns the response, or throws its status if it is a refusal. */
    public static Response requireDone(Response response, Message... details) {
        if (response instanceof Response.Refused refused) {
            throw ErrorDetails.error(
                    statusOf(refused.error(), refused.message()),
                    refused.error().name(),
                    details);
        }
        if (response instanceof Response.MembersRemoved removed) {
            removed.results().forEach(result -> {
                GroupError error = result.error();
                if (error != null) {
                    throw ErrorDetails.error(statusOf(error, "The group has no such member."), error.name(), details);
                }
            });
        }
        return response;
    }

    /** NOT_FOUND for a group that was to be steered. It may be a classic group, which {@code groups list} shows too. */
    public static StatusRuntimeException notSteerable(String groupId) {
        return groupNotFound(
                groupId, " not found in Muster. A classic group can be steered once it has migrated or is adopted.");
    }

    /** @param rest follows "Group ID" in the message */
    public static StatusRuntimeException groupNotFound(String groupId, String rest) {
        return ErrorDetails.error(
                Status.NOT_FOUND.withDescription("Group " + groupId + rest),
                GroupError.GROUP_ID_NOT_FOUND.name(),
                ErrorDetails.resource("group", groupId));
    }

    /** INVALID_ARGUMENT that names the request's field. */
    public static StatusRuntimeException invalid(String field, String message) {
        BadRequest.Builder detail = BadRequest.newBuilder();
        detail.addFieldViolationsBuilder().setField(field);
        return ErrorDetails.error(Status.INVALID_ARGUMENT.withDescription(message), "INVALID_ARGUMENT", detail.build());
    }

    /** FAILED_PRECONDITION with one of the reasons in docs/admin-api.md. */
    public static StatusRuntimeException refusal(String reason, String message) {
        return ErrorDetails.error(Status.FAILED_PRECONDITION.withDescription(message), reason);
    }

    /** The error to send for a failure. It keeps the details that it has; otherwise its code is its reason. */
    public static StatusRuntimeException errorOf(Throwable failure) {
        if (!ErrorDetails.reasonOf(failure).isEmpty()) {
            return StatusProto.toStatusRuntimeException(StatusProto.fromThrowable(failure));
        }
        Status status = statusOf(failure instanceof CompletionException ? failure.getCause() : failure);
        return ErrorDetails.error(status, status.getCode().name());
    }

    /** As {@link #errorOf(Throwable)}, but a group that {@code groups list} shows is not simply called missing. */
    static StatusRuntimeException errorOf(Throwable failure, Function<String, Optional<GroupListing>> atBrokers) {
        String reason = GroupError.GROUP_ID_NOT_FOUND.name();
        return ErrorDetails.find(failure, ResourceInfo.class)
                .filter(resource -> ErrorDetails.reasonOf(failure).equals(reason))
                .flatMap(resource -> atBrokers.apply(resource.getResourceName()))
                .map(group -> groupNotFound(
                        group.getGroupId(),
                        " not found among those that this cluster coordinates, and this command works only for those. The brokers have it, so Kafka's own tools can delete it or reset its offsets. "
                                + (group.getMigration().getText() + " "
                                                + group.getMigration().getAdoptionText())
                                        .strip()))
                .orElseGet(() -> errorOf(failure));
    }

    static Status statusOf(@Nullable Throwable failure) {
        if (failure instanceof StatusRuntimeException known) {
            return known.getStatus();
        }
        if (failure instanceof StatusException known) {
            return known.getStatus();
        }
        return Status.INTERNAL.withDescription(String.valueOf(failure)).withCause(failure);
    }

    private static Status statusOf(GroupError error, String message) {
        Status status = switch (error) {
            case GROUP_ID_NOT_FOUND, UNKNOWN_MEMBER_ID -> Status.NOT_FOUND;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> Status.UNAVAILABLE;
            case INVALID_REQUEST, INVALID_GROUP_ID, INVALID_CONFIG -> Status.INVALID_ARGUMENT;
            case FENCED_MEMBER_EPOCH,
                    STALE_MEMBER_EPOCH,
                    ILLEGAL_GENERATION,
                    UNRELEASED_INSTANCE_ID,
                    FENCED_INSTANCE_ID,
                    UNSUPPORTED_ASSIGNOR,
                    UNSUPPORTED_VERSION,
                    GROUP_MAX_SIZE_REACHED,
                    INVALID_REGULAR_EXPRESSION,
                    INCONSISTENT_GROUP_PROTOCOL,
                    STREAMS_INVALID_TOPOLOGY,
                    STREAMS_INVALID_TOPOLOGY_EPOCH,
                    STREAMS_TOPOLOGY_FENCED,
                    STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
                    NON_EMPTY_GROUP,
                    MEMBER_ID_REQUIRED,
                    REBALANCE_IN_PROGRESS,
                    CONNECTION_SUPERSEDED -> Status.FAILED_PRECONDITION;
        };
        return status.withDescription(message.isEmpty() ? error.name() : message);
    }
}
