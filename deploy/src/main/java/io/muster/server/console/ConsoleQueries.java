package io.muster.server.console;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListNodesRequest;
import io.muster.server.monitoring.TextResponse;
import io.muster.support.Printable;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Answers the page's GET requests with the admin service's messages as JSON. No other call can be reached, so nothing can be changed. */
record ConsoleQueries(Channel node) {
    private static final int PAGE_SIZE = 50;
    private static final int TIMEOUT_SECONDS = 20;

    private static final JsonFormat.Printer JSON =
            JsonFormat.printer().alwaysPrintFieldsWithNoPresence().omittingInsignificantWhitespace();

    private static final Map<String, BiFunction<AdminServiceBlockingStub, Map<String, String>, Message>> CALLS = Map.of(
            "/api/nodes",
            (admin, query) -> admin.listNodes(ListNodesRequest.getDefaultInstance()),
            "/api/groups",
            (admin, query) -> admin.listGroups(page(query)),
            "/api/lag",
            (admin, query) -> admin.groupLag(group(query)),
            "/api/explanation",
            (admin, query) -> admin.explainGroup(group(query)));

    /** Blocks for up to 20 s. Empty if the path names no query. */
    Optional<TextResponse> answer(URI uri) {
        AdminServiceBlockingStub admin =
                AdminServiceGrpc.newBlockingStub(node).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        try {
            return Optional.ofNullable(CALLS.get(uri.getPath()))
                    .map(call -> TextResponse.ok("application/json", json(call.apply(admin, parameters(uri)))));
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            return Optional.of(TextResponse.error(
                    httpStatus(status.getCode()),
                    Objects.requireNonNullElse(
                            status.getDescription(), status.getCode().name())));
        }
    }

    /** Protobuf's standard JSON, on one line. */
    static String json(Message message) {
        try {
            return Printable.json(JSON.print(message));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("an admin message cannot be written as JSON", e);
        }
    }

    static Map<String, String> parameters(URI uri) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&")) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2 && !parts[1].isEmpty()) {
                parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return parameters;
    }

    static GroupRequest group(Map<String, String> query) {
        return GroupRequest.newBuilder()
                .setGroupId(query.getOrDefault("group", ""))
                .build();
    }

    private static ListGroupsRequest page(Map<String, String> query) {
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder()
                .setPageSize(PAGE_SIZE)
                .setPageToken(query.getOrDefault("page", ""))
                .setIdContains(query.getOrDefault("contains", ""));
        Optional.ofNullable(query.get("states")).ifPresent(states -> request.addAllStates(List.of(states.split(","))));
        Optional.ofNullable(query.get("type")).ifPresent(type -> request.addTypes(type(type)));
        return request.build();
    }

    /** The admin service refuses the unspecified type. */
    private static GroupType type(String name) {
        return switch (name) {
            case "consumer" -> GroupType.GROUP_TYPE_CONSUMER;
            case "streams" -> GroupType.GROUP_TYPE_STREAMS;
            default -> GroupType.GROUP_TYPE_UNSPECIFIED;
        };
    }

    private static int httpStatus(Status.Code code) {
        return switch (code) {
            case NOT_FOUND -> HttpURLConnection.HTTP_NOT_FOUND;
            case INVALID_ARGUMENT -> HttpURLConnection.HTTP_BAD_REQUEST;
            default -> HttpURLConnection.HTTP_UNAVAILABLE;
        };
    }
}
