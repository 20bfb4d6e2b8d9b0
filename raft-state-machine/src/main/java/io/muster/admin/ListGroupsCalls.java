package io.muster.admin;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.ShardRouter;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsResponse;
import io.muster.runtime.query.GroupSelection;
import io.muster.runtime.query.GroupSummary;
import io.muster.wire.AdminGroupCodec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the groups of all shards in pages. A page token is the last id of its page, so no node keeps anything between pages. */
record ListGroupsCalls(int shards, LocalNode node, LeaderCalls leaders) {
    private static final String TOKEN_PREFIX = "v1.";

    CompletableFuture<ListGroupsResponse> list(ListGroupsRequest request) {
        GroupSelection selection = selection(request);
        OptionalInt forwarded = ForwardingHeader.shardOf(request);
        if (forwarded.isPresent()) {
            return ofShard(forwarded.getAsInt(), request, selection);
        }
        Stream<CompletableFuture<ListGroupsResponse>> parts =
                IntStream.range(0, shards).mapToObj(shard -> orMissing(shard, ofShard(shard, request, selection)));
        return CallDeadlines.all(parts).thenApply(all -> merge(all, request));
    }

    /** Up to one group more than a page holds, which shows whether another page follows. */
    private CompletableFuture<ListGroupsResponse> ofShard(
            int shard, ListGroupsRequest request, GroupSelection selection) {
        return leaders.ask(
                AdminServiceGrpc.getListGroupsMethod(),
                shard,
                request,
                led -> node.leader(shard).listGroups(selection).thenApply(ListGroupsCalls::encode));
    }

    private static ListGroupsResponse encode(List<GroupSummary> groups) {
        ListGroupsResponse.Builder response = ListGroupsResponse.newBuilder();
        groups.forEach(group -> response.addGroups(AdminGroupCodec.encode(group)));
        return response.build();
    }

    private static CompletableFuture<ListGroupsResponse> orMissing(
            int shard, CompletableFuture<ListGroupsResponse> part) {
        return part.orTimeout(
                        CallDeadlines.partMillis(CallDeadlines.remainingMillis(LeaderCalls.TIMEOUT_MILLIS)),
                        TimeUnit.MILLISECONDS)
                .exceptionally(failure ->
                        ListGroupsResponse.newBuilder().addMissingShards(shard).build());
    }

    private ListGroupsResponse merge(List<ListGroupsResponse> parts, ListGroupsRequest request) {
        String afterId = afterId(request.getPageToken());
        List<AdminWire.GroupListing> groups = parts.stream()
                .flatMap(part -> part.getGroupsList().stream())
                .filter(group -> group.getGroupId().compareTo(afterId) > 0 && AdminGroupCodec.passes(group, request))
                .sorted(Comparator.comparing(AdminWire.GroupListing::getGroupId))
                .toList();
        int size = Math.min(pageSize(request), groups.size());
        ShardRouter router = new ShardRouter(shards);
        ListGroupsResponse.Builder page = ListGroupsResponse.newBuilder();
        groups.subList(0, size)
                .forEach(group -> page.addGroups(group.toBuilder().setShard(router.shardOf(group.getGroupId()))));
        parts.forEach(part -> page.addAllMissingShards(part.getMissingShardsList()));
        if (size < groups.size()) {
            byte[] lastId = groups.get(size - 1).getGroupIdBytes().toByteArray();
            page.setNextPageToken(
                    TOKEN_PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(lastId));
        }
        return page.build();
    }

    private static GroupSelection selection(ListGroupsRequest request) {
        return new GroupSelection(
                request.getIdPrefix(),
                request.getIdContains(),
                request.getTypesList().stream().map(ListGroupsCalls::type).collect(Collectors.toSet()),
                request.getStatesList().stream().map(ListGroupsCalls::state).collect(Collectors.toSet()),
                afterId(request.getPageToken()),
                pageSize(request) + 1);
    }

    private static int pageSize(ListGroupsRequest request) {
        if (request.getPageSize() < 0) {
            throw AdminErrors.invalid("page_size", "page_size must be 0 or more");
        }
        int max = Integer.MAX_VALUE - 1;
        return request.getPageSize() == 0 ? max : Math.min(max, request.getPageSize());
    }

    private static GroupType type(AdminWire.GroupType wanted) {
        return Stream.of(GroupType.values())
                .filter(type -> AdminGroupCodec.encode(type) == wanted)
                .findAny()
                .orElseThrow(() -> AdminErrors.invalid("types", "there is no group type " + wanted));
    }

    private static GroupState state(String wanted) {
        return Stream.of(GroupState.values())
                .filter(state -> state.name().equals(wanted))
                .findAny()
                .orElseThrow(() -> AdminErrors.invalid("states", "there is no group state " + wanted));
    }

    private static String afterId(String token) {
        if (token.isEmpty()) {
            return "";
        }
        if (!token.startsWith(TOKEN_PREFIX)) {
            throw invalidToken();
        }
        try {
            return new String(
                    Base64.getUrlDecoder().decode(token.substring(TOKEN_PREFIX.length())), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalidToken();
        }
    }

    private static StatusRuntimeException invalidToken() {
        return AdminErrors.invalid("page_token", "page_token is not the next_page_token of a page");
    }
}
