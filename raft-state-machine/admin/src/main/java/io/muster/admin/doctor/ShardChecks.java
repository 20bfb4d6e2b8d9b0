package io.muster.admin.doctor;

import io.muster.core.limit.ServiceLimit;
import io.muster.rpc.proto.AdminWire.FailingGroups;
import io.muster.rpc.proto.AdminWire.OverdueTopics;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.support.ByteSizes;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Whether the shards' leaders get their work done. */
final class ShardChecks {
    private static final int WARNING_PERCENT = 80;
    private static final int PROBLEM_PERCENT = 98;

    private ShardChecks() {}

    static void threads(ClusterReport report, CheckResults results) {
        forEachReplica(report, (nodeId, shard) -> {
            if (shard.hasStuckThread()) {
                stuckThread(nodeId, shard, results);
            }
        });
        results.okIfEmpty("no node reports a stuck shard");
    }

    private static void stuckThread(String nodeId, ShardState shard, CheckResults results) {
        String groupId = shard.getStuckThread().getGroupId();
        String summary = "the thread of shard %s is stuck on %s".formatted(shard.getShard(), nodeId)
                + (groupId.isEmpty() ? "" : " in a decision on group " + groupId)
                + (shard.getRole().equals("LEADER") ? ", and no other node has taken the shard over" : "");
        String restart = "If it stays stuck, restart " + nodeId + ". Please report the stack in its log.";
        results.problem(
                summary,
                groupId.isEmpty()
                        ? restart
                        : "Stop the group's clients, or the next leader may get stuck too. " + restart);
    }

    static void decisions(ClusterReport report, CheckResults results) {
        forEachReplica(report, (nodeId, shard) -> {
            FailingGroups failing = shard.getFailingGroups();
            for (FailingGroups.Group group : failing.getGroupsList()) {
                results.warning(
                        "%s decision(s) on group %s have failed on %s, the last with %s"
                                .formatted(group.getFailures(), group.getGroupId(), nodeId, group.getException()),
                        "This is a defect: please report it with the log of " + nodeId
                                + ". If it goes on, stop or roll back the client that changed last.");
            }
            if (failing.getCount() > failing.getGroupsCount()) {
                results.problem(
                        "decisions on %s groups of shard %s fail on %s"
                                .formatted(failing.getCount(), shard.getShard(), nodeId),
                        "The node itself may be at fault: see its log, and restart it.");
            }
        });
        results.okIfEmpty("no node reports a failure in the last minute");
    }

    static void topics(ClusterReport report, CheckResults results) {
        for (ShardState leader : report.leaders()) {
            OverdueTopics overdue = leader.getOverdueTopics();
            if (overdue.getCount() > 0) {
                results.warning(
                        "shard %s gets no reports on %s topic(s), such as %s of group %s"
                                .formatted(
                                        leader.getShard(),
                                        overdue.getCount(),
                                        overdue.getTopic(),
                                        overdue.getGroupId()),
                        "Their new partitions are not assigned. Check that Muster's principal may DESCRIBE the topics,"
                                + " and see the gateways' logs.");
            }
        }
        results.okIfEmpty("no leader waits for a report");
    }

    /** Any node may lead next, so the smallest budget counts. */
    static void memory(ClusterReport report, CheckResults results) {
        long fullestPercent = 0;
        for (ShardState leader : report.leaders()) {
            Optional<Map.Entry<String, ShardState>> smallest = report.replicasOf(leader.getShard()).entrySet().stream()
                    .filter(replica -> replica.getValue().getStateBudgetBytes() > 0)
                    .min(Comparator.comparingLong(replica -> replica.getValue().getStateBudgetBytes()));
            if (smallest.isEmpty()) {
                continue;
            }
            long budgetBytes = smallest.get().getValue().getStateBudgetBytes();
            long percent = 100 * leader.getStateBytes() / budgetBytes;
            fullestPercent = Math.max(fullestPercent, percent);
            String summary = "the groups of shard %s take %s%% of the %s that %s has for them"
                    .formatted(
                            leader.getShard(),
                            percent,
                            ByteSizes.text(budgetBytes),
                            smallest.get().getKey());
            String advice =
                    "At 100% the largest tenant is refused; muster tenants list names it. Delete unused groups, or raise MUSTER_HEAP on all nodes.";
            if (percent >= PROBLEM_PERCENT && LimitChecks.refuses(report, ServiceLimit.SHARD_STATE_BYTES)) {
                results.problem(summary, advice);
            } else if (percent >= PROBLEM_PERCENT) {
                results.toleratedProblem(summary, advice);
            } else if (percent >= WARNING_PERCENT) {
                results.warning(summary, advice);
            }
        }
        results.okIfEmpty("no leader reports more than " + fullestPercent + "% of its budget for groups in use");
    }

    private static void forEachReplica(ClusterReport report, BiConsumer<String, ShardState> check) {
        for (int shard = 0; shard < report.status().getShards(); shard++) {
            report.replicasOf(shard).forEach(check);
        }
    }
}
