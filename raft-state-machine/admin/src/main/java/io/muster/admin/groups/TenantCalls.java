package io.muster.admin.groups;

import static io.muster.admin.call.CallThreads.await;

import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.ForwardingHeader;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.LimitTenantRequest;
import io.muster.rpc.proto.AdminWire.LimitTenantResponse;
import io.muster.rpc.proto.AdminWire.ListTenantsRequest;
import io.muster.rpc.proto.AdminWire.ListTenantsResponse;
import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.TenantUsage;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists and limits tenants. Each shard's leader answers for its own shard. */
public record TenantCalls(LocalNode node, LeaderCalls leaders, WorkLimit listing) {
    private static final int DEFAULT_TOP = 10;

    /** Catches a name without its prefix, which no client would ever have. */
    private static final Pattern NAME = Pattern.compile("(User:|/).{1,250}", Pattern.DOTALL);

    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getListTenantsMethod(), this::list)
                .add(AdminServiceGrpc.getLimitTenantMethod(), this::limit);
    }

    private ListTenantsResponse list(ListTenantsRequest request) {
        if (request.getTop() < 0) {
            throw AdminErrors.invalid("top", "top must be 0 or more");
        }
        OptionalInt forwarded = ForwardingHeader.shard();
        if (forwarded.isPresent()) {
            return listShard(forwarded.getAsInt(), request);
        }
        return merge(CallThreads.all(
                allShards().boxed(),
                shard -> CallDeadlines.partOr(
                        () -> listShard(shard, request),
                        ListTenantsResponse.newBuilder().addMissingShards(shard).build())));
    }

    private ListTenantsResponse listShard(int shard, ListTenantsRequest request) {
        return leaders.ask(
                AdminServiceGrpc.getListTenantsMethod(),
                shard,
                request,
                led -> listing.run(() -> listHere(shard, led)));
    }

    private ListTenantsResponse listHere(int shard, ListTenantsRequest request) {
        List<TenantUsage> all = node.leader(shard).tenants();
        ListTenantsResponse.Builder part = ListTenantsResponse.newBuilder();
        Stream.concat(
                        TenantUsage.top(all, request.getTop() == 0 ? DEFAULT_TOP : request.getTop()).stream(),
                        all.stream().filter(tenant -> !tenant.limit().isUnlimited()))
                .distinct()
                .forEach(tenant -> part.addTenants(encode(shard, tenant)));
        return part.build();
    }

    private static ListTenantsResponse merge(List<ListTenantsResponse> parts) {
        ListTenantsResponse.Builder all = ListTenantsResponse.newBuilder();
        parts.forEach(part -> all.addAllMissingShards(part.getMissingShardsList()));
        parts.stream()
                .flatMap(part -> part.getTenantsList().stream())
                .sorted(Comparator.comparingLong(AdminWire.Tenant::getStateBytes)
                        .reversed())
                .forEach(all::addTenants);
        return all.build();
    }

    private static AdminWire.Tenant encode(int shard, TenantUsage tenant) {
        AdminWire.Tenant.Builder message = AdminWire.Tenant.newBuilder()
                .setName(tenant.name())
                .setShard(shard)
                .setGroups(tenant.groups())
                .setMembers(tenant.members())
                .setStateBytes(tenant.bytes())
                .setRequestsPerSecond(tenant.requestsPerSecond())
                .setLatestGroupId(tenant.latestGroupId())
                .setLatestClientId(tenant.latestClientId());
        if (tenant.limit().maxGroups() != TenantLimit.ANY) {
            message.setMaxGroups(tenant.limit().maxGroups());
        }
        if (tenant.limit().maxMembers() != TenantLimit.ANY) {
            message.setMaxMembers(tenant.limit().maxMembers());
        }
        return message.build();
    }

    /** Asks all shards at once, so that one without a leader does not keep the limit from the others. */
    private LimitTenantResponse limit(LimitTenantRequest request) {
        if (!NAME.matcher(request.getTenant()).matches()) {
            throw AdminErrors.invalid(
                    "tenant", "a tenant is a principal such as User:alice, or an address such as /10.0.0.1");
        }
        if (request.getMaxGroups() < 0 || request.getMaxMembers() < 0) {
            throw AdminErrors.invalid(
                    request.getMaxGroups() < 0 ? "max_groups" : "max_members", "a limit must be 0 or more");
        }
        TenantLimit limit = new TenantLimit(
                request.getTenant(),
                request.hasMaxGroups() ? request.getMaxGroups() : TenantLimit.ANY,
                request.hasMaxMembers() ? request.getMaxMembers() : TenantLimit.ANY);
        OptionalInt forwarded = ForwardingHeader.shard();
        IntStream shards = forwarded.isPresent() ? forwarded.stream() : allShards();
        CallThreads.all(shards.boxed(), shard -> limitShard(shard, request, limit));
        return LimitTenantResponse.getDefaultInstance();
    }

    private LimitTenantResponse limitShard(int shard, LimitTenantRequest request, TenantLimit limit) {
        return leaders.ask(AdminServiceGrpc.getLimitTenantMethod(), shard, request, _ -> {
            AdminErrors.requireDone(await(node.leader(shard).limitTenant(limit)));
            return LimitTenantResponse.getDefaultInstance();
        });
    }

    private IntStream allShards() {
        return IntStream.range(0, leaders.shards().count());
    }
}
