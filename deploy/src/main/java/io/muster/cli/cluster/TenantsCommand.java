package io.muster.cli.cluster;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.LimitTenantRequest;
import io.muster.rpc.proto.AdminWire.ListTenantsRequest;
import io.muster.rpc.proto.AdminWire.ListTenantsResponse;
import io.muster.rpc.proto.AdminWire.Tenant;
import io.muster.runtime.log.TenantLimit;
import io.muster.support.ByteSizes;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster tenants}. */
@Command(name = "tenants", description = "Shows and limits what the groups of a principal or an address take.")
public final class TenantsCommand {
    private static final Pattern PRINCIPAL = Pattern.compile("User:(?!ANONYMOUS$)[^*\\s]([^*]*[^*\\s])?");

    private static final String TENANT = "As tenants list shows it: User:alice or /10.0.0.1.";

    @Command(
            name = "list",
            footer = {"%nExample:", "  muster tenants list --admin muster1:7070"},
            exitCodeList = {"0:Done.", "1:Refused or failed.", "2:Wrong usage.", "3:The tenants of a shard are missing."
            },
            description = "The tenants that hold or send the most in each shard, and those that have a limit.")
    int list(
            @Mixin AdminOptions options,
            @Option(
                            names = "--top",
                            defaultValue = "10",
                            paramLabel = "COUNT",
                            description = "How many of each shard by memory, and how many by requests. Default 10.")
                    int top) {
        if (top < 1) {
            throw options.usageError("--top must be 1 or more, but is " + top);
        }
        return options.read(stub -> show(
                stub.listTenants(ListTenantsRequest.newBuilder().setTop(top).build())));
    }

    @Command(
            name = "limit",
            footer = {
                "%nExamples:",
                "  muster tenants limit User:reports --groups 100 --members 500",
                "  muster tenants limit /10.0.0.1 --members 0"
            },
            description = "Replaces a tenant's limit, which holds for each shard. Joins beyond it fail; members stay.")
    int limit(
            @Mixin AdminOptions options,
            @Parameters(paramLabel = "TENANT", description = TENANT) String tenant,
            @Option(
                            names = "--groups",
                            paramLabel = "COUNT",
                            description = "Empty ones count too. Default: any number.")
                    @Nullable
                    Integer groups,
            @Option(names = "--members", paramLabel = "COUNT", description = "In all its groups. Default: any number.")
                    @Nullable
                    Integer members) {
        if (groups == null && members == null) {
            throw options.usageError("give --groups, --members or both");
        }
        return set(options, tenant, groups, members);
    }

    @Command(
            name = "unlimit",
            footer = {"%nExample:", "  muster tenants unlimit User:reports"},
            description = "Lifts a tenant's limit.")
    int unlimit(@Mixin AdminOptions options, @Parameters(paramLabel = "TENANT", description = TENANT) String tenant) {
        return set(options, tenant, null, null);
    }

    /** Setting a limit twice does no harm, so the call is repeated like a read while a shard has no leader. */
    private static int set(AdminOptions options, String tenant, @Nullable Integer groups, @Nullable Integer members) {
        LimitTenantRequest.Builder request = LimitTenantRequest.newBuilder().setTenant(tenant);
        Optional.ofNullable(groups).ifPresent(request::setMaxGroups);
        Optional.ofNullable(members).ifPresent(request::setMaxMembers);
        TenantLimit limit = new TenantLimit(
                tenant,
                Objects.requireNonNullElse(groups, TenantLimit.ANY),
                Objects.requireNonNullElse(members, TenantLimit.ANY));
        return options.read(stub -> {
            var _ = stub.limitTenant(request.build());
            if ((groups != null || members != null) && !isPossible(tenant)) {
                options.progress(
                        "Warning: no client is likely to be this tenant. A limit is for one principal or one IP address, spelled as"
                                + " muster tenants list shows it. Networks, wildcards, host names and User:ANONYMOUS match nobody.");
            }
            return new Output(
                    "Tenant " + tenant + " may have " + limit.text() + " in each shard.",
                    new Json().put("tenant", tenant).put("maxGroups", groups).put("maxMembers", members));
        });
    }

    /** Whether it is a principal without a wildcard, or an address as Java writes it. */
    static boolean isPossible(String tenant) {
        if (!tenant.startsWith("/")) {
            return PRINCIPAL.matcher(tenant).matches();
        }
        // A zone is the name of an interface on the gateway's machine.
        String literal = tenant.substring(1).replaceFirst("^(.*:.*?)%.+", "$1");
        try {
            InetAddress address = InetAddress.ofLiteral(literal);
            return !address.isAnyLocalAddress() && address.getHostAddress().equals(literal);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static Output show(ListTenantsResponse list) {
        Table table =
                new Table("TENANT", "SHARD", "MEMORY", "GROUPS", "MEMBERS", "REQUESTS/S", "LATEST GROUP", "ITS CLIENT");
        for (Tenant tenant : list.getTenantsList()) {
            table.row(
                    tenant.getName().isEmpty() ? "(unknown)" : tenant.getName(),
                    tenant.getShard(),
                    ByteSizes.text(tenant.getStateBytes()),
                    tenant.getGroups() + (tenant.hasMaxGroups() ? " (limit " + tenant.getMaxGroups() + ")" : ""),
                    tenant.getMembers() + (tenant.hasMaxMembers() ? " (limit " + tenant.getMaxMembers() + ")" : ""),
                    String.format(Locale.ROOT, "%.1f", tenant.getRequestsPerSecond()),
                    Table.orDash(tenant.getLatestGroupId()),
                    Table.orDash(tenant.getLatestClientId()));
        }
        return new Output(
                table + Output.missingShards("Not shown: the tenants", list.getMissingShardsList()),
                new Json()
                        .putEach("tenants", list.getTenantsList(), TenantsCommand::json)
                        .put("missingShards", list.getMissingShardsList()),
                list.getMissingShardsCount() == 0 ? 0 : Output.INCOMPLETE_EXIT);
    }

    private static Json json(Tenant tenant) {
        return new Json()
                .put("tenant", tenant.getName())
                .put("shard", tenant.getShard())
                .put("stateBytes", tenant.getStateBytes())
                .put("groups", tenant.getGroups())
                .put("members", tenant.getMembers())
                .put("requestsPerSecond", tenant.getRequestsPerSecond())
                .put("maxGroups", tenant.hasMaxGroups() ? tenant.getMaxGroups() : null)
                .put("maxMembers", tenant.hasMaxMembers() ? tenant.getMaxMembers() : null)
                .put("latestGroupId", tenant.getLatestGroupId())
                .put("latestClientId", tenant.getLatestClientId());
    }
}
