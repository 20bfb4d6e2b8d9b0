package io.muster.gateway.kafka.api.classic;

import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of classic members. */
public final class ClassicApis {
    private ClassicApis() {}

    public static void register(ApiDispatcher apis, Coordinator coordinator, CoordinatorConfig defaults) {
        ClassicTraffic traffic = new ClassicTraffic(coordinator);
        HiddenMembers ours = new HiddenMembers(defaults.clusterName());
        AbandonedMembers abandoned = new AbandonedMembers();
        apis.register(
                ApiKeys.JOIN_GROUP,
                new JoinGroupApi(
                        traffic, ours, abandoned, defaults.onlyConsumer().adoptsClassic()));
        apis.register(ApiKeys.SYNC_GROUP, new SyncGroupApi(traffic, ours));
        apis.register(ApiKeys.HEARTBEAT, new HeartbeatApi(traffic, ours));
        apis.register(ApiKeys.LEAVE_GROUP, new LeaveGroupApi(coordinator, abandoned));
    }
}
