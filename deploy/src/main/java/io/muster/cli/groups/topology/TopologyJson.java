package io.muster.cli.groups.topology;

import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.TopologyDifference;
import io.muster.rpc.proto.AdminWire.TopologyVersion;

/** The versions of a topology as JSON, for programs. */
final class TopologyJson {
    private TopologyJson() {}

    static Json of(GroupTopology topology) {
        return new Json()
                .put("groupId", topology.getGroupId())
                .put("policy", topology.getPolicy())
                .put("currentVersion", topology.hasCurrentVersion() ? topology.getCurrentVersion() : null)
                .put("rolling", isRolling(topology))
                .putEach("versions", topology.getVersionsList(), TopologyJson::json)
                .putEach("differences", topology.getDifferencesList(), TopologyJson::json)
                .putEach("drift", topology.getDriftList(), TopologyJson::json)
                .put("gaps", topology.getGapsList());
    }

    /** Whether any member runs another version than the current one. */
    private static boolean isRolling(GroupTopology topology) {
        return topology.getVersionsList().stream()
                .anyMatch(version ->
                        version.getState() != TopologyVersion.State.STATE_CURRENT && version.getMembersCount() > 0);
    }

    private static Json json(TopologyVersion version) {
        return new Json()
                .put("version", version.getVersion())
                .put("state", EnumNames.constant(version.getState()))
                .put("approved", version.getApproved())
                .put("since", version.hasSinceMillis() ? Json.time(version.getSinceMillis()) : null)
                .putEach("members", version.getMembersList(), TopologyJson::json)
                .putEach("subtopologies", version.getSubtopologiesList(), TopologyJson::json);
    }

    private static Json json(TopologyVersion.Member member) {
        return new Json()
                .put("memberId", member.getMemberId())
                .put("instanceId", member.hasInstanceId() ? member.getInstanceId() : null)
                .put("processId", member.getProcessId())
                .put("clientId", member.getClientId())
                .put("clientHost", member.getClientHost())
                .put("activeTasks", member.getActiveTasks());
    }

    private static Json json(TopologyVersion.Subtopology subtopology) {
        return new Json()
                .put("id", subtopology.getSubtopologyId())
                .put("sourceTopics", subtopology.getSourceTopicsList())
                .put("sourceTopicPatterns", subtopology.getSourceTopicPatternsList())
                .put("repartitionSourceTopics", subtopology.getRepartitionSourceTopicsList())
                .put("repartitionSinkTopics", subtopology.getRepartitionSinkTopicsList())
                .put("changelogTopics", subtopology.getChangelogTopicsList());
    }

    private static Json json(GroupTopology.Drift drift) {
        return new Json()
                .put("topic", drift.getTopic())
                .put("config", drift.getConfig())
                .put("wanted", drift.getWanted())
                .put("actual", drift.getActual());
    }

    private static Json json(TopologyDifference difference) {
        return new Json()
                .put("from", difference.getFromVersion())
                .put("to", difference.getToVersion())
                .put("verdict", EnumNames.constant(difference.getVerdict()))
                .put("changes", difference.getChangesList())
                .put("losses", difference.getLossesList())
                .put("obstacles", difference.getObstaclesList())
                .put("costs", difference.getCostsList());
    }
}
