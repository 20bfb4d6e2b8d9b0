package io.muster.gateway.kafka.api.configs;

import io.muster.gateway.kafka.api.configs.GroupConfigChange.Refusal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiMessage;

/** A request that alters configs, in one of Kafka's two forms, and the responses to it. */
interface AlterConfigsMessages {
    boolean validateOnly();

    /** The request's resources, in order. */
    List<Resource> resources();

    /** The requested changes to group resources. */
    List<GroupConfigChange> groupChanges();

    /**
     * The upstream request, without Muster's configs. A group with no configs left is still included, so that upstream authorizes the
     * change.
     *
     * @param refusedGroups the groups to leave out
     * @param brokersGroups the groups that keep all their configs
     * @return empty if no resource is left
     */
    Optional<ApiMessage> forUpstream(Set<String> refusedGroups, Set<String> brokersGroups);

    /** Reads upstream's response. */
    Results read(ApiMessage response);

    /** The client's response. */
    ApiMessage write(Results results);

    /** @param type as in {@link org.apache.kafka.common.config.ConfigResource.Type} */
    record Resource(byte type, String name) {}

    /** The content of a response. */
    record Results(List<Outcome> outcomes, int throttleTimeMillis) {
        static final Results NONE = new Results(List.of(), 0);

        /** The first outcome of each resource. */
        Map<Resource, Outcome> byResource() {
            Map<Resource, Outcome> first =
                    new TreeMap<>(Comparator.comparing(Resource::name).thenComparing(Resource::type));
            outcomes.forEach(outcome -> first.putIfAbsent(outcome.resource(), outcome));
            return first;
        }
    }

    /** The result for one resource. */
    record Outcome(Resource resource, Refusal result) {}
}
