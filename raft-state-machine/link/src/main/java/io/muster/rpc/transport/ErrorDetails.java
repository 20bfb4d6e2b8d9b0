package io.muster.rpc.transport;

import com.google.protobuf.Any;
import com.google.protobuf.Duration;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.ErrorInfo;
import com.google.rpc.ResourceInfo;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Writes and reads the {@code google.rpc} details of the admin API's errors. docs/admin-api.md lists the reasons. */
public final class ErrorDetails {
    /** Nothing was done, because the shard has no leader. */
    public static final String NO_LEADER = "NO_LEADER";

    /** Nothing was done, because the node does not serve yet. */
    public static final String NODE_STARTING = "NODE_STARTING";

    /** A forwarded call broke off, so its outcome is unknown. */
    public static final String LEADER_UNREACHABLE = "LEADER_UNREACHABLE";

    private static final String DOMAIN = "muster.admin.v1";
    private static final RetryInfo RETRY = RetryInfo.newBuilder()
            .setRetryDelay(Duration.newBuilder().setNanos(200_000_000))
            .build();

    /** Errors travel in trailers, of which clients accept 8 kB. The description is in there twice, and escaped. */
    private static final int MAX_TEXT_BYTES = 1_000;

    private ErrorDetails() {}

    /** An error with an {@code ErrorInfo}, these further details, and a {@code RetryInfo} if it is UNAVAILABLE. */
    public static StatusRuntimeException error(Status status, String reason, Message... details) {
        com.google.rpc.Status.Builder error = com.google.rpc.Status.newBuilder()
                .setCode(status.getCode().value())
                .setMessage(shortened(Objects.requireNonNullElse(status.getDescription(), reason)))
                .addDetails(Any.pack(ErrorInfo.newBuilder()
                        .setDomain(DOMAIN)
                        .setReason(reason)
                        .build()));
        if (status.getCode() == Status.Code.UNAVAILABLE) {
            error.addDetails(Any.pack(RETRY));
        }
        for (Message detail : details) {
            error.addDetails(Any.pack(detail));
        }
        return StatusProto.toStatusRuntimeException(error.build());
    }

    /** Names the group or shard that an error is about. */
    public static ResourceInfo resource(String type, Object name) {
        return ResourceInfo.newBuilder()
                .setResourceType(type)
                .setResourceName(shortened(name.toString()))
                .build();
    }

    /** The reason that a node gave; empty if the failure comes from elsewhere, such as the connection. */
    public static String reasonOf(Throwable failure) {
        return find(failure, ErrorInfo.class).map(ErrorInfo::getReason).orElse("");
    }

    /** The detail of this type, if the failure or one of its causes has a readable one. */
    public static <T extends Message> Optional<T> find(Throwable failure, Class<T> type) {
        try {
            com.google.rpc.Status status = StatusProto.fromThrowable(failure);
            for (Any detail : status == null ? List.<Any>of() : status.getDetailsList()) {
                if (detail.is(type)) {
                    return Optional.of(detail.unpack(type));
                }
            }
            return Optional.empty();
        } catch (InvalidProtocolBufferException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private static String shortened(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_TEXT_BYTES
                ? text
                : new String(bytes, 0, MAX_TEXT_BYTES, StandardCharsets.UTF_8) + "...";
    }
}
