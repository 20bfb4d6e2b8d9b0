package io.muster.cli.groups;

import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupHistoryEntry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Groups as maps and lists, for programs. */
public final class GroupJson {
    private GroupJson() {}

    static Map<String, Object> listing(AdminWire.GroupListing group) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("groupId", group.getGroupId());
        json.put("type", GroupText.type(group.getType()));
        json.put("state", GroupText.state(group.getState()));
        json.put("groupEpoch", group.getGroupEpoch());
        json.put("members", group.getMembers());
        return json;
    }

    /** What {@code muster groups describe} prints. */
    public static Map<String, Object> describe(GroupDetails group) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("groupId", group.getGroupId());
        json.put("type", GroupText.type(group.getType()));
        json.put("state", GroupText.state(group.getState()));
        json.put("groupEpoch", group.getGroupEpoch());
        json.put("assignmentEpoch", group.getAssignmentEpoch());
        json.put("assignor", group.getAssignor());
        json.put("shard", group.getShard());
        json.put("leader", group.getLeaderId());
        json.put("claim", group.getClaim().getSummary());
        json.put("claimState", group.getClaim().getState().name().replace("STATE_", ""));
        json.put("claimDetail", group.getClaim().getDetail());
        json.put("waiting", List.copyOf(group.getWaitingList()));
        json.put(
                "members",
                group.getMembersList().stream()
                        .map(member -> json(member, group.getType()))
                        .toList());
        return json;
    }

    /** Oldest first. */
    public static List<Map<String, Object>> history(List<GroupHistoryEntry> entries) {
        return entries.stream().map(GroupJson::json).toList();
    }

    private static Map<String, Object> json(GroupHistoryEntry entry) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("sequence", entry.getSequence());
        json.put("at", Instant.ofEpochMilli(entry.getAtMillis()).toString());
        json.put("groupEpoch", entry.getGroupEpoch());
        json.put("reason", entry.getReason());
        json.put("memberId", entry.getMemberId());
        json.put("detail", entry.getDetail());
        if (entry.hasStableAtMillis()) {
            json.put("stableAt", Instant.ofEpochMilli(entry.getStableAtMillis()).toString());
        }
        return json;
    }

    private static Map<String, @Nullable Object> json(GroupDetails.Member member, AdminWire.GroupType type) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("memberId", member.getMemberId());
        json.put("instanceId", member.hasInstanceId() ? member.getInstanceId() : null);
        json.put("rackId", member.hasRackId() ? member.getRackId() : null);
        json.put("clientId", member.getClientId());
        json.put("clientHost", member.getClientHost());
        json.put("memberEpoch", member.getMemberEpoch());
        json.put(
                "lastHeartbeat",
                member.hasLastHeartbeatAtMillis()
                        ? Instant.ofEpochMilli(member.getLastHeartbeatAtMillis())
                                .toString()
                        : null);
        if (type == AdminWire.GroupType.GROUP_TYPE_STREAMS) {
            json.put("processId", member.getProcessId());
            json.put("topologyEpoch", member.getTopologyEpoch());
            json.put("current", tasks(member.getCurrent()));
            json.put("target", tasks(member.getTarget()));
        } else {
            json.put("subscribedTopicNames", List.copyOf(member.getSubscribedTopicNamesList()));
            json.put("classic", member.getClassic());
            json.put("subscribedTopicRegex", member.getSubscribedTopicRegex());
            json.put("current", partitions(member.getCurrent()));
            json.put("target", partitions(member.getTarget()));
        }
        return json;
    }

    static Map<String, Object> assignment(GroupDetails.Assignment assignment, AdminWire.GroupType type) {
        return type == AdminWire.GroupType.GROUP_TYPE_STREAMS ? tasks(assignment) : partitions(assignment);
    }

    private static Map<String, Object> partitions(GroupDetails.Assignment assignment) {
        Map<String, Object> json = new TreeMap<>();
        assignment.getPartitionsList().forEach(topic -> json.put(topic.getTopic(), topic.getPartitionsList()));
        return json;
    }

    private static Map<String, Object> tasks(GroupDetails.Assignment assignment) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("active", tasks(assignment.getActiveList()));
        json.put("standby", tasks(assignment.getStandbyList()));
        json.put("warmup", tasks(assignment.getWarmupList()));
        return json;
    }

    private static Map<String, Object> tasks(List<GroupDetails.Tasks> tasks) {
        Map<String, Object> json = new TreeMap<>();
        tasks.forEach(some -> json.put(some.getSubtopologyId(), some.getPartitionsList()));
        return json;
    }
}
