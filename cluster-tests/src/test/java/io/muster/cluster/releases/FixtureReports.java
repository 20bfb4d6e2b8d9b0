package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.cluster.nodes.AdminRun;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** What is stored of seeks, topology versions, load plans and tenants' limits, which only their own commands print. */
final class FixtureReports {
    private FixtureReports() {}

    /** Empty, unless {@link FixtureGroups} made the group for one of them. */
    static Map<String, JsonNode> of(String groupId, Function<String[], AdminRun> muster) {
        if (groupId.endsWith("-versioned")) {
            AdminRun run = muster.apply(new String[] {"groups", "topology", groupId, "--diff=0,1", "-o=json"});
            return Map.of("topology", json(run).retain("currentVersion", "versions", "differences"));
        }
        if (groupId.contains("-seek-")) {
            AdminRun run = muster.apply(new String[] {"groups", "seek", groupId, "--status", "-o=json"});
            // The texts change with the seek's age.
            return run.output().contains("no seek")
                    ? Map.of()
                    : Map.of("seek", json(run).remove(List.of("text", "warnings")));
        }
        if (groupId.endsWith("-loaded")) {
            return loadPlan(groupId, muster);
        }
        return groupId.endsWith("-stored-tenant") ? limits(muster) : Map.of();
    }

    /** No command prints the stored plan. The next target shows its moves, and a new member's share its weights. */
    private static Map<String, JsonNode> loadPlan(String groupId, Function<String[], AdminRun> muster) {
        AdminRun next = muster.apply(new String[] {"groups", "what-if", groupId, "-o=json"});
        if (next.output().contains("no members")) {
            return Map.of();
        }
        AdminRun grown = muster.apply(new String[] {"groups", "what-if", groupId, "--add=1", "-o=json"});
        assertThat(json(next).get("byLoad").asBoolean()).as(next.output()).isTrue();
        return Map.of("nextTarget", targetOf(next), "grownTarget", targetOf(grown));
    }

    /** Leaves out the rates, which only the leader's memory has. */
    private static JsonNode targetOf(AdminRun whatIf) {
        return json(whatIf).retain("byLoad", "members");
    }

    private static Map<String, JsonNode> limits(Function<String[], AdminRun> muster) {
        AdminRun run = muster.apply(new String[] {"tenants", "list", "-o=json"});
        Map<String, JsonNode> limits = new TreeMap<>();
        for (JsonNode tenant : json(run).get("tenants")) {
            if (tenant.hasNonNull("maxGroups")) {
                String key = "limitInShard" + tenant.get("shard").asInt();
                limits.put(key, ((ObjectNode) tenant).retain("tenant", "maxGroups", "maxMembers"));
            }
        }
        assertThat(limits).as(run.output()).hasSize(FixtureNode.SHARDS);
        return limits;
    }

    private static ObjectNode json(AdminRun run) {
        assertThat(run.exit()).as(run.output()).isIn(0, 3);
        return (ObjectNode) OpenedFixture.parse(run.output());
    }
}
