package io.muster.admin.groups;

import static io.muster.admin.call.CallThreads.await;

import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.ForwardingHeader;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.finding.ForeignClaimFindings;
import io.muster.admin.health.ForeignClaimSearch;
import io.muster.admin.health.GroupOrder;
import io.muster.admin.health.HealthTotals;
import io.muster.admin.health.SampledGroups;
import io.muster.codec.value.ValueCodec;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.rpc.Callers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest.Order;
import io.muster.rpc.proto.AdminWire.ListGroupsResponse;
import io.muster.runtime.query.GroupSelection;
import io.muster.runtime.query.GroupSummary;
import io.muster.security.GroupScope;
import io.muster.session.LocalShards;
import io.muster.wire.AdminGroupCodec;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the groups of all shards in pages. Each shard's leader joins its groups with their last samples. */
public record ListGroupsCalls(
        LocalShards shards,
        LocalNode node,
        LeaderCalls leaders,
        SampledGroups samples,
        ForeignClaimSearch foreignClaims,
        boolean allGroups,
        WorkLimit limit) {
    private static final AdminWire.GroupType CLASSIC = AdminWire.GroupType.GROUP_TYPE_CLASSIC;
    private static final int MAX_PREFIXES_TO_ASK = 8;

    public ListGroupsResponse list(ListGroupsRequest asked) {
        ListGroupsRequest request = asked.toBuilder()
                .clearIncludeWatched()
                .setIncludeClassic(asked.getIncludeClassic() || (allGroups && asked.getIncludeWatched()))
                .build();
        GroupSelection selection = selection(request);
        GroupScope scope = Callers.groups();
        IntFunction<ListGroupsResponse> part =
                shard -> scope.isLimited() ? ofShardWithin(scope, shard, request) : ofShard(shard, request, selection);
        OptionalInt forwarded = ForwardingHeader.shard();
        if (forwarded.isPresent()) {
            return part.apply(forwarded.getAsInt());
        }
        List<ListGroupsResponse> parts = CallThreads.all(
                IntStream.range(0, shards.count()).boxed(),
                shard -> CallDeadlines.partOr(
                        () -> part.apply(shard),
                        ListGroupsResponse.newBuilder().addMissingShards(shard).build()));
        return limit.run(() -> merge(parts, request));
    }

    /** Up to one group more than a page holds, which shows whether another page follows. */
    private ListGroupsResponse ofShard(int shard, ListGroupsRequest request, GroupSelection selection) {
        return leaders.ask(AdminServiceGrpc.getListGroupsMethod(), shard, request, _ -> {
            CompletableFuture<List<GroupSummary>> listed = node.leader(shard).listGroups(selection);
            List<GroupListing> foreign = foreign(shard, request);
            List<GroupSummary> owned = await(listed);
            return limit.run(() -> join(shard, owned, foreign, request));
        });
    }

    /**
     * As {@link #ofShard}, for a limited caller. The leader answers this node, and does not know the limits. So this node fetches all
     * of the caller's groups, takes nothing else from the answers, and makes the page and the counts itself.
     */
    private ListGroupsResponse ofShardWithin(GroupScope scope, int shard, ListGroupsRequest request) {
        leaders.requireShard(shard);
        Stream<ListGroupsRequest> requests = prefixesToAsk(scope, shard).stream()
                .map(prefix -> ListGroupsRequest.newBuilder()
                        .setIdPrefix(prefix)
                        .setTopic(request.getTopic())
                        .setIncludeClassic(includesClassic(request) || needsHealth(request))
                        .setIncludeHealth(needsHealth(request))
                        .build());
        List<ListGroupsResponse> all = CallThreads.all(requests, each -> ofShard(shard, each, selection(each)));
        return limit.run(() -> {
            Map<String, GroupListing> byId = new HashMap<>();
            all.stream()
                    .flatMap(answer -> answer.getGroupsList().stream())
                    .filter(group -> scope.covers(group.getGroupId()))
                    .forEach(group -> byId.put(group.getGroupId(), group));
            Stream<GroupListing> wanted = byId.values().stream()
                    .filter(group -> includesClassic(request)
                            || !AdminGroupCodec.isAtBrokers(group)
                            || (request.getIllOnly()
                                    && ForeignClaimFindings.is(group.getHealth().getWorst())));
            ListGroupsResponse.Builder part = ListGroupsResponse.newBuilder().addAllGroups(next(wanted, request));
            if (needsHealth(request)) {
                List<GroupListing> sampled =
                        byId.values().stream().filter(GroupListing::hasHealth).toList();
                part.setCounts(
                        HealthTotals.of(sampled).toBuilder().clearWorst().setUnsampled(byId.size() - sampled.size()));
            }
            return part.build();
        });
    }

    /** Each prefix costs the leader a pass over its samples, so many of them give way to one list of all groups. */
    private List<String> prefixesToAsk(GroupScope scope, int shard) {
        List<String> prefixes = Stream.concat(
                        scope.prefixes().stream(), scope.names().stream().filter(id -> shards.shardOf(id) == shard))
                .toList();
        return prefixes.size() > MAX_PREFIXES_TO_ASK ? List.of("") : prefixes;
    }

    private List<GroupListing> foreign(int shard, ListGroupsRequest request) {
        return includesClassic(request) || request.getIllOnly()
                ? await(foreignClaims.listings(shard, CallDeadlines.brokersMillis()))
                : List.of();
    }

    private static boolean includesClassic(ListGroupsRequest request) {
        return request.getIncludeClassic() || request.getTypesList().contains(CLASSIC);
    }

    private ListGroupsResponse join(
            int shard, List<GroupSummary> owned, List<GroupListing> foreign, ListGroupsRequest request) {
        boolean withClassic = includesClassic(request);
        List<GroupListing> sampled = withClassic || needsHealth(request)
                ? samples.all().stream()
                        .filter(group -> group.getShard() == shard)
                        .toList()
                : List.of();
        Map<String, GroupListing> byId = new HashMap<>();
        owned.forEach(group -> byId.put(group.groupId(), AdminGroupCodec.encode(group)));
        for (GroupListing sample : sampled) {
            if (withClassic && sample.hasMigration()) {
                // The members of an empty group of Muster's may have returned to the brokers.
                byId.merge(
                        sample.getGroupId(),
                        sample.toBuilder().clearHealth().build(),
                        (own, returned) -> allGroups && needsHealth(request) && own.getMembers() == 0 ? returned : own);
            }
            if (needsHealth(request)) {
                byId.computeIfPresent(
                        sample.getGroupId(),
                        (id, group) ->
                                group.toBuilder().setHealth(sample.getHealth()).build());
            }
        }
        // A classic client that waits for such a claim makes its group look like a classic one.
        foreign.forEach(group -> byId.merge(
                group.getGroupId(), group, (known, claimed) -> known.getType() == CLASSIC ? claimed : known));
        if (!request.getTopic().isEmpty()) {
            byId.keySet().removeIf(groupId -> !samples.reads(groupId, request.getTopic()));
        }
        ListGroupsResponse.Builder part = ListGroupsResponse.newBuilder()
                .setTopic(request.getTopic())
                .addAllGroups(next(byId.values().stream(), request));
        if (allGroups && withClassic) {
            part.addAllGaps(samples.unseen().gaps());
        }
        if (needsHealth(request)) {
            part.setCounts(HealthTotals.of(sampled).toBuilder().clearWorst().setUnsampled(samples.unsampled(shard)));
        }
        return part.build();
    }

    /** The page's groups, and the first of the next page. */
    private static List<GroupListing> next(Stream<GroupListing> groups, ListGroupsRequest request) {
        Comparator<GroupListing> order = GroupOrder.of(request.getOrder());
        Optional<GroupListing> last = PageTokens.lastOf(request);
        return groups.filter(group -> AdminGroupCodec.passes(group, request)
                        && last.map(seen -> order.compare(group, seen) > 0).orElse(true))
                .sorted(order)
                .limit(pageSize(request) + 1L)
                .toList();
    }

    private ListGroupsResponse merge(List<ListGroupsResponse> parts, ListGroupsRequest request) {
        List<GroupListing> groups = next(parts.stream().flatMap(part -> part.getGroupsList().stream()), request);
        int size = Math.min(pageSize(request), groups.size());
        ListGroupsResponse.Builder page =
                ListGroupsResponse.newBuilder().setTopic(request.getTopic()).setAllGroups(allGroups);
        parts.stream().flatMap(part -> part.getGapsList().stream()).distinct().forEach(page::addGaps);
        groups.subList(0, size)
                .forEach(group -> page.addGroups(group.toBuilder().setShard(shards.shardOf(group.getGroupId()))));
        parts.forEach(part -> page.addAllMissingShards(part.getMissingShardsList()));
        if (size < groups.size()) {
            page.setNextPageToken(PageTokens.after(groups.get(size - 1), request.getOrder()));
        }
        if (needsHealth(request)) {
            page.setCounts(HealthTotals.sum(
                    parts.stream().map(ListGroupsResponse::getCounts).toList()));
        }
        return page.build();
    }

    private static boolean needsHealth(ListGroupsRequest request) {
        return request.getIncludeHealth() || dependsOnSamples(request);
    }

    private static boolean dependsOnSamples(ListGroupsRequest request) {
        return request.getIllOnly() || !request.getTopic().isEmpty() || request.getOrder() != Order.ORDER_UNSPECIFIED;
    }

    /** A shard can cut the page itself only if samples do not decide what is on it. Checks the whole request. */
    private static GroupSelection selection(ListGroupsRequest request) {
        if (request.getOrder() == Order.UNRECOGNIZED) {
            throw AdminErrors.invalid("order", "there is no order " + request.getOrderValue());
        }
        String afterId =
                PageTokens.lastOf(request).map(GroupListing::getGroupId).orElse("");
        int limit = pageSize(request) + 1;
        return new GroupSelection(
                request.getIdPrefix(),
                request.getIdContains(),
                request.getTypesList().stream()
                        .filter(type -> type != CLASSIC)
                        .map(ListGroupsCalls::type)
                        .collect(Collectors.toSet()),
                request.getStatesList().stream().map(ListGroupsCalls::state).collect(Collectors.toSet()),
                dependsOnSamples(request) ? "" : afterId,
                dependsOnSamples(request) ? Integer.MAX_VALUE : limit);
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
        return ValueCodec.constant(GroupState.class, wanted)
                .orElseThrow(() -> AdminErrors.invalid("states", "there is no group state " + wanted));
    }
}
