package io.muster.gateway.kafka.api.configs;

import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.api.common.RemovedVersions;
import io.muster.gateway.upstream.BrokerGroups;
import io.muster.gateway.upstream.UpstreamVersions;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs that read and change configs. */
public final class ConfigApis {
    private ConfigApis() {}

    public static void register(
            ApiDispatcher apis,
            Coordinator coordinator,
            BrokerGroups brokerGroups,
            CoordinatorConfig defaults,
            UpstreamVersions versions) {
        GroupConfigOwners owners = new GroupConfigOwners(coordinator, brokerGroups);
        apis.register(ApiKeys.ALTER_CONFIGS, new AlterConfigsApi(owners));
        apis.register(ApiKeys.INCREMENTAL_ALTER_CONFIGS, new AlterConfigsApi(owners));
        apis.register(
                ApiKeys.DESCRIBE_CONFIGS, new RemovedVersions(new DescribeConfigsApi(defaults, owners), versions));
        apis.register(ApiKeys.LIST_CONFIG_RESOURCES, new ListConfigResourcesApi(coordinator));
    }
}
