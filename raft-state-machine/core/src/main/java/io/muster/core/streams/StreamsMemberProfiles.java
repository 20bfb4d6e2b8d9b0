package io.muster.core.streams;

import io.muster.core.message.MemberProfile;
import io.muster.core.message.MemberProfile.Details;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds member profiles from heartbeats. */
final class StreamsMemberProfiles {
    private StreamsMemberProfiles() {}

    static MemberSet joined(StreamsHeartbeat heartbeat) {
        return updated(new MemberSet(Details.of(heartbeat), -1, "", null, new TreeMap<>()), heartbeat);
    }

    /** The profile after this heartbeat, under the heartbeat's member id. */
    static MemberSet updated(MemberSet before, StreamsHeartbeat heartbeat) {
        Topology topology = heartbeat.topology();
        ProcessDetails process = heartbeat.process();
        return new MemberSet(
                before.details().updatedBy(heartbeat),
                topology == null ? before.topologyEpoch() : topology.epoch(),
                process.processId() == null ? before.processId() : process.processId(),
                heartbeat.joins()
                        ? process.userEndpoint()
                        : MemberProfile.latest(process.userEndpoint(), before.userEndpoint()),
                process.clientTags() == null ? before.clientTags() : process.clientTags());
    }

    /** Whether the change affects task assignment. Other changes to a static member move no tasks. */
    static boolean differsForTasks(MemberSet before, MemberSet after) {
        return before.topologyEpoch() != after.topologyEpoch()
                || !Objects.equals(before.rackId(), after.rackId())
                || !before.clientTags().equals(after.clientTags())
                || !before.processId().equals(after.processId());
    }

    /** Describes the changes, for the history. */
    static String difference(MemberSet before, MemberSet after) {
        List<String> changed = new ArrayList<>();
        add(changed, "instance id is", before.instanceId(), after.instanceId());
        add(changed, "rack id is", before.rackId(), after.rackId());
        add(changed, "client is", describe(before.client()), describe(after.client()));
        add(changed, "rebalance timeout is", before.rebalanceTimeoutMillis(), after.rebalanceTimeoutMillis());
        add(changed, "topology epoch is", before.topologyEpoch(), after.topologyEpoch());
        add(changed, "process id is", before.processId(), after.processId());
        add(changed, "user endpoint is", describe(before.userEndpoint()), describe(after.userEndpoint()));
        add(changed, "client tags are", before.clientTags(), after.clientTags());
        return String.join(", ", changed);
    }

    private static String describe(ClientInfo client) {
        return client.clientId() + " at " + client.clientHost();
    }

    private static @Nullable String describe(@Nullable Endpoint endpoint) {
        return endpoint == null ? null : endpoint.host() + ":" + endpoint.port();
    }

    private static void add(List<String> changed, String what, @Nullable Object before, @Nullable Object after) {
        if (!Objects.equals(before, after)) {
            changed.add(
                    what + " " + (after == null ? "none" : after) + (before == null ? "" : " instead of " + before));
        }
    }
}
