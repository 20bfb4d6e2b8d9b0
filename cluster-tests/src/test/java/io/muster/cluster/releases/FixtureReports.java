package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.cluster.nodes.AdminRun;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** What is stored of a seek and of topology versions, which only their own commands print. */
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
        return Map.of();
    }

    private static ObjectNode json(AdminRun run) {
        assertThat(run.exit()).as(run.output()).isIn(0, 3);
        return (ObjectNode) OpenedFixture.parse(run.output());
    }
}
