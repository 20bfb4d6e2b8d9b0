package io.muster.gateway.kafka.api.configs;

import static io.muster.gateway.kafka.api.configs.GroupConfigOwners.GROUP;

import io.muster.core.state.GroupConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/** An IncrementalAlterConfigs or a legacy AlterConfigs request. All else in this package need not know which. */
record ConfigAlteration(ApiMessage request, boolean validateOnly, List<Resource> resources) {
    /** Both forms have the same response, and these versions encode it alike. */
    private static final short LEGACY_VERSION = 2;

    private static final short INCREMENTAL_VERSION = 1;

    /** @param type as in {@link org.apache.kafka.common.config.ConfigResource.Type} */
    record Resource(byte type, String name, List<Entry> configs) {}

    /** @param operation null if it is unknown */
    record Entry(
            String name,
            @Nullable OpType operation,
            @Nullable String value) {}

    static ConfigAlteration of(ApiMessage request) {
        List<Resource> resources = new ArrayList<>();
        if (request instanceof AlterConfigsRequestData legacy) {
            for (var resource : legacy.resources()) {
                List<Entry> configs = resource.configs().stream()
                        .map(one -> new Entry(one.name(), OpType.SET, one.value()))
                        .toList();
                resources.add(new Resource(resource.resourceType(), resource.resourceName(), configs));
            }
            return new ConfigAlteration(request, legacy.validateOnly(), resources);
        }
        IncrementalAlterConfigsRequestData incremental = (IncrementalAlterConfigsRequestData) request;
        for (var resource : incremental.resources()) {
            List<Entry> configs = resource.configs().stream()
                    .map(one -> new Entry(one.name(), OpType.forId(one.configOperation()), one.value()))
                    .toList();
            resources.add(new Resource(resource.resourceType(), resource.resourceName(), configs));
        }
        return new ConfigAlteration(request, incremental.validateOnly(), resources);
    }

    /** The legacy form replaces all configs of a resource. */
    boolean isLegacy() {
        return request instanceof AlterConfigsRequestData;
    }

    /**
     * The upstream request, without Muster's configs. A group with no configs left is still included, so that upstream authorizes the
     * change. It is cut from a copy, because only the client's own lists were checked for colliding names.
     *
     * @param refusedGroups the groups to leave out
     * @param brokersGroups the groups that keep all their configs
     * @return empty if no resource is left
     */
    Optional<ApiMessage> forUpstream(Set<String> refusedGroups, Set<String> brokersGroups) {
        if (request instanceof AlterConfigsRequestData legacy) {
            AlterConfigsRequestData copy = legacy.duplicate();
            copy.resources().removeIf(one -> one.resourceType() == GROUP && refusedGroups.contains(one.resourceName()));
            copy.resources().stream()
                    .filter(one -> one.resourceType() == GROUP && !brokersGroups.contains(one.resourceName()))
                    .forEach(one -> one.configs().removeIf(config -> GroupConfigs.isKept(config.name())));
            return copy.resources().isEmpty() ? Optional.empty() : Optional.of(copy);
        }
        IncrementalAlterConfigsRequestData copy = ((IncrementalAlterConfigsRequestData) request).duplicate();
        copy.resources().removeIf(one -> one.resourceType() == GROUP && refusedGroups.contains(one.resourceName()));
        copy.resources().stream()
                .filter(one -> one.resourceType() == GROUP && !brokersGroups.contains(one.resourceName()))
                .forEach(one -> one.configs().removeIf(config -> GroupConfigs.isKept(config.name())));
        return copy.resources().isEmpty() ? Optional.empty() : Optional.of(copy);
    }

    /** Upstream's response in the incremental form. */
    IncrementalAlterConfigsResponseData read(ApiMessage response) {
        return isLegacy()
                ? new IncrementalAlterConfigsResponseData(
                        MessageUtil.toByteBufferAccessor(response, LEGACY_VERSION), INCREMENTAL_VERSION)
                : (IncrementalAlterConfigsResponseData) response;
    }

    /** The response in the client's form. */
    ApiMessage write(IncrementalAlterConfigsResponseData response) {
        return isLegacy()
                ? new AlterConfigsResponseData(
                        MessageUtil.toByteBufferAccessor(response, INCREMENTAL_VERSION), LEGACY_VERSION)
                : response;
    }
}
