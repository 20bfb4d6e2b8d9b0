package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Response.EndpointInformation;
import io.muster.core.message.Response.EndpointPartitions;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.Endpoint;
import io.muster.core.value.TaskAssignment;
import io.muster.core.value.Topology;
import io.muster.core.value.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the endpoint information for interactive queries (KIP-1071). Lives while one decision answers its heartbeats. */
final class MemberEndpoints {
    private static final CachedDerivation<StreamsGroup, Served> ENDPOINTS =
            new CachedDerivation<>(MemberEndpoints::endpoints);

    /** The ids of the members that have an endpoint, and what they serve; null until an answer needs them. */
    private @Nullable Served served;

    private record Served(List<String> memberIds, List<EndpointPartitions> endpoints) {}

    /** Follows a change of one member's tasks, so that the next answer need not look at all members again. */
    void onTasksChanged(GroupDraft draft, StreamsMember member) {
        Endpoint endpoint = member.profile().userEndpoint();
        if (served != null && endpoint != null) {
            List<EndpointPartitions> next = new ArrayList<>(served.endpoints());
            next.set(Collections.binarySearch(served.memberIds(), member.id()), served(draft, member, endpoint));
            served = new Served(served.memberIds(), Collections.unmodifiableList(next));
        }
    }

    private List<EndpointPartitions> all(GroupDraft draft) {
        if (served == null) {
            served = ENDPOINTS.of(draft, StreamsGroup.of(draft));
        }
        return served.endpoints();
    }

    /**
     * The endpoint information for one heartbeat response.
     *
     * @param knownEpoch the epoch that the member has
     * @param raises whether this heartbeat changed the member's endpoint or the tasks that it serves
     * @param createsGroup whether this is the join that created the group: its epoch is 0 and stays so
     */
    EndpointInformation inform(GroupDraft draft, int knownEpoch, boolean raises, boolean createsGroup) {
        int epoch = draft.memory().streams().endpointEpoch() + (raises ? 1 : 0);
        List<EndpointPartitions> endpoints = epoch == knownEpoch ? null : all(draft);
        if (createsGroup) {
            return new EndpointInformation(0, endpoints);
        }
        if (raises) {
            draft.remember(draft.memory().withStreams(draft.memory().streams().withEndpointEpoch(epoch)));
        }
        return new EndpointInformation(epoch, endpoints);
    }

    private static Served endpoints(GroupDraft draft, StreamsGroup group) {
        List<EndpointPartitions> endpoints = new ArrayList<>();
        group.members()
                .endpoints()
                .forEach((id, endpoint) ->
                        endpoints.add(served(draft, group.members().get(id), endpoint)));
        return new Served(List.copyOf(group.members().endpoints().keys()), List.copyOf(endpoints));
    }

    private static EndpointPartitions served(GroupDraft draft, StreamsMember member, Endpoint endpoint) {
        Topology topology = StreamsGroup.of(draft).topologyOf(member);
        TaskAssignment assigned = member.current().assigned();
        return new EndpointPartitions(
                endpoint,
                partitions(draft, topology, assigned.active()),
                partitions(draft, topology, assigned.standby().plus(assigned.warmup())));
    }

    /** The source partitions of tasks, by topic name, for each subtopology that has any. */
    private static List<Partitions<String>> partitions(GroupDraft draft, Topology topology, Partitions<String> tasks) {
        KnownTopics topics = KnownTopics.of(draft);
        List<Partitions<String>> served = new ArrayList<>();
        tasks.byKey().forEach((id, numbers) -> {
            TreeMap<String, SortedSet<Integer>> byTopic = new TreeMap<>();
            for (String topic : topology.find(id).map(Subtopology::allSources).orElse(List.of())) {
                byTopic.put(topic, numbers.headSet(topics.partitions(topic)));
            }
            Partitions<String> partitions = new Partitions<>(byTopic);
            if (!partitions.isEmpty()) {
                served.add(partitions);
            }
        });
        return served;
    }
}
