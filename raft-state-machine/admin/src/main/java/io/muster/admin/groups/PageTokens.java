package io.muster.admin.groups;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.StatusRuntimeException;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.health.GroupOrder;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest.Order;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** A page token holds the place of its page's last group in the order, so no node keeps anything between pages. */
final class PageTokens {
    private PageTokens() {}

    static String after(GroupListing last, Order order) {
        byte[] place = order == Order.ORDER_UNSPECIFIED
                ? last.getGroupIdBytes().toByteArray()
                : GroupOrder.keyOf(last).toByteArray();
        return prefix(order) + Base64.getUrlEncoder().withoutPadding().encodeToString(place);
    }

    /** The last group of the previous page; empty for the first page. Throws INVALID_ARGUMENT for a token of another order. */
    static Optional<GroupListing> lastOf(ListGroupsRequest request) {
        String token = request.getPageToken();
        String prefix = prefix(request.getOrder());
        if (token.isEmpty()) {
            return Optional.empty();
        }
        if (!token.startsWith(prefix)) {
            throw invalid();
        }
        try {
            byte[] place = Base64.getUrlDecoder().decode(token.substring(prefix.length()));
            return Optional.of(
                    request.getOrder() == Order.ORDER_UNSPECIFIED
                            ? GroupListing.newBuilder()
                                    .setGroupId(new String(place, StandardCharsets.UTF_8))
                                    .build()
                            : GroupListing.parseFrom(place));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw invalid();
        }
    }

    private static String prefix(Order order) {
        return order == Order.ORDER_UNSPECIFIED ? "v1." : "v2." + order.getNumber() + ".";
    }

    private static StatusRuntimeException invalid() {
        return AdminErrors.invalid("page_token", "page_token is not the next_page_token of a page");
    }
}
