package io.muster.admin.doctor;

import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.ServiceLimit;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.GatewayLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Whether limits refuse clients. The gateways report that, also for the nodes' limits, because every refusal passes one of them. */
final class LimitChecks {
    /** Fewer refusals in a row may be one client's bad moment. */
    private static final int MANY_REFUSALS = 10;

    /** Connections come and go, so a full gateway is often a few short of its limit. */
    private static final int FULL_PERCENT = 99;

    private static final int MAX_NAMED_GATEWAYS = 5;

    /**
     * @param name as the documentation has it
     * @param whileItRefuses at other times the finding is a note
     */
    private record Rule(String name, Severity whileItRefuses, String remedy) {}

    private record Found(String gatewayId, GatewayLimits.Use use, Severity severity) {}

    private LimitChecks() {}

    static void limits(ClusterReport report, CheckResults results) {
        Map<String, GatewayLimits> gateways = new TreeMap<>();
        report.reachable().forEach(node -> node.getGatewayLimitsMap().forEach(gateways::putIfAbsent));
        Map<String, List<Found>> byLimit = new TreeMap<>();
        gateways.forEach((id, limits) -> limits.getUsesList()
                .forEach(use -> byLimit.computeIfAbsent(use.getLimit(), _ -> new ArrayList<>())
                        .add(new Found(id, use, severity(use)))));
        byLimit.forEach((limit, found) -> add(ruleOf(limit), found, results));
        int silent = report.gateways() - gateways.size();
        results.okIfEmpty("no gateway reports a refusal in the last ten minutes"
                + (silent > 0 ? "; " + silent + " gateway(s) have just started, and report none" : ""));
    }

    /** The worst gateways come first. */
    private static void add(Rule rule, List<Found> found, CheckResults results) {
        List<Found> named = found.stream()
                .sorted(Comparator.comparing(Found::severity).reversed())
                .limit(MAX_NAMED_GATEWAYS)
                .toList();
        named.forEach(each -> results.add(each.severity(), summary(rule, each), rule.remedy()));
        if (found.size() > named.size()) {
            results.note(found.size() - named.size() + " more gateway(s) report " + rule.name(), "");
        }
    }

    /** Whether the limit has refused a client in the last minute. */
    static boolean refuses(ClusterReport report, ServiceLimit limit) {
        return report.reachable().stream()
                .flatMap(node -> node.getGatewayLimitsMap().values().stream())
                .flatMap(limits -> limits.getUsesList().stream())
                .anyMatch(use -> use.getLimit().equals(limit.name()) && refuses(use));
    }

    /** A process without a free file accepts no connection, so it cannot count whom it refuses. */
    private static boolean refuses(GatewayLimits.Use use) {
        return use.getLimit().equals(ServiceLimit.OPEN_FILES.name())
                ? use.getMax() > 0 && use.getUsed() >= use.getMax()
                : use.getRefusals() > 0 && use.getLastMinutesAgo() == 0;
    }

    /** A limit counts only while it refuses clients. A measured one must also be close, so that its finding ends as soon as there is room. */
    private static Severity severity(GatewayLimits.Use use) {
        boolean isFull = use.getMax() > 0 && 100 * use.getUsed() / use.getMax() >= FULL_PERCENT;
        boolean hasRoom = isConnections(use) && use.getMax() == 0;
        return refuses(use) && (isFull || (use.getRefusals() >= MANY_REFUSALS && !hasRoom))
                ? ruleOf(use.getLimit()).whileItRefuses()
                : Severity.SEVERITY_NOTE;
    }

    private static boolean isConnections(GatewayLimits.Use use) {
        return use.getLimit().equals(ServiceLimit.MAX_CONNECTIONS.name())
                || use.getLimit().equals(ServiceLimit.MAX_CONNECTIONS_PER_ADDRESS.name());
    }

    private static String summary(Rule rule, Found found) {
        GatewayLimits.Use use = found.use();
        List<String> facts = new ArrayList<>();
        if (use.getMax() > 0) {
            facts.add(use.getUsed() + " of " + use.getMax() + " are in use");
        }
        if (use.getRefusals() > 0) {
            facts.add("%s refusal(s) in the last %s min, the latest %s min ago (%s)"
                    .formatted(
                            use.getRefusals(),
                            use.getFirstMinutesAgo() + 1,
                            use.getLastMinutesAgo() == 0 ? "less than 1" : use.getLastMinutesAgo(),
                            use.getLastRefusal()));
        }
        return rule.name() + " at gateway " + found.gatewayId() + ": " + String.join("; ", facts);
    }

    /** Any other name is that of a size of a client's input, or comes from a later release. */
    private static Rule ruleOf(String name) {
        return ValueCodec.constant(ServiceLimit.class, name)
                .map(LimitChecks::ruleOf)
                .orElseGet(() -> note(name, "Change that client, so that it stays within the limit (docs/limits.md)."));
    }

    /** What shuts out every client is a problem. What one client causes for itself, or an operator has chosen for it, is a note. */
    private static Rule ruleOf(ServiceLimit limit) {
        return switch (limit) {
            case MAX_CONNECTIONS ->
                problem(
                        "gateway.maxConnections",
                        "At the limit no client can connect there. Stop clients that leak connections, add a gateway, or raise the key and ulimit -n.");
            case OPEN_FILES ->
                problem(
                        "the limit on open files",
                        "At the limit no client can connect there. Raise ulimit -n to at least twice gateway.maxConnections, and restart the process.");
            case MAX_CONNECTIONS_PER_ADDRESS ->
                warning(
                        "gateway.maxConnectionsPerAddress",
                        "Stop the client that leaks connections. Raise the key if many clients share an address, as behind a load balancer.");
            case REQUEST_MEMORY ->
                warning(
                        "gateway.requestMemoryMegabytes",
                        "Look for clients that stall in the middle of large requests, or raise the key and MUSTER_HEAP.");
            case REPLY_MEMORY ->
                warning(
                        "gateway.replyMemoryMegabytes",
                        "Look for clients that do not read their responses, or raise the key and MUSTER_HEAP.");
            case SHARD_STATE_BYTES ->
                warning(
                        limit.name(),
                        "muster tenants list shows who holds the shard's memory. Delete unused groups, or raise MUSTER_HEAP on all nodes.");
            case GROUP_STATE_BYTES -> warning(limit.name(), "Split the group, or raise MUSTER_HEAP on all nodes.");
            case WATCHED_TOPICS ->
                warning(limit.name(), "Stop the clients that name very many topics, and delete their groups.");
            case QUEUED_REQUEST_BYTES, OVERLOAD ->
                warning(
                        limit.name(),
                        "Clients retry. If it lasts, muster tenants list shows who sends the most: limit that tenant, or give the nodes more CPU and heap.");
            case FREE_DISK -> note(limit.name(), "Make room on the node that the check disk names, if it still does.");
            case TENANT_LIMIT ->
                note(limit.name(), "muster tenants list shows the limit, and muster tenants unlimit lifts it.");
            case GROUP_MAX_SIZE ->
                note("a group's maxSize", "Stop some members, or raise maxSize in the nodes' configuration.");
            case GROUP_CHANGE_BYTES -> note(limit.name(), "Split the group, or subscribe it to fewer partitions.");
            case REQUEST_BYTES ->
                note(
                        "the limit on a request's size",
                        "The client may speak TLS or another protocol. Otherwise send less at once, or raise gateway.maxRequestBytes or gateway.maxGroupRequestBytes.");
        };
    }

    private static Rule problem(String name, String remedy) {
        return new Rule(name, Severity.SEVERITY_PROBLEM, remedy);
    }

    private static Rule warning(String name, String remedy) {
        return new Rule(name, Severity.SEVERITY_WARNING, remedy);
    }

    private static Rule note(String name, String remedy) {
        return new Rule(name, Severity.SEVERITY_NOTE, remedy);
    }
}
