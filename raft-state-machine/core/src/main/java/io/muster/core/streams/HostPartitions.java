package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Response.EndpointPartitions;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the source partitions that each host serves, in the form that Kafka Streams needs for interactive queries.
 *
 * <p>A host has one entry for all its threads, because Streams 4.1 to 4.3 keep only the last entry of a host.
 *
 * <p>A topic is listed with all its partitions or with none, because Streams hashes a key by the number of active partitions that it
 * finds. A partition that no host reads goes to the first of: the host that has the same partition of another source of its task, its
 * next owner, a host with a standby, any host of its subtopology.
 */
final class HostPartitions {
    private final KnownTopics topics;
    private final Map<Endpoint, Host> hosts = new LinkedHashMap<>();
    private final List<Server> servers = new ArrayList<>();

    /** The host at which each partition is listed as active, by topic and partition number. */
    private final Map<String, Map<Integer, Host>> listed = new HashMap<>();

    /** A member with an endpoint. Its tasks are numbered by its own topology. */
    private record Server(StreamsMember member, Topology topology, Host host) {
        TaskAssignment assigned() {
            return member.current().assigned();
        }

        /** A static member that is away keeps its copies, but answers no queries. */
        Partitions<String> copies() {
            return member.hasLeftTemporarily()
                    ? Partitions.none()
                    : assigned().standby().plus(assigned().warmup());
        }

        void forEach(Partitions<String> tasks, BiConsumer<Subtopology, SortedSet<Integer>> visitor) {
            tasks.byKey()
                    .forEach((id, numbers) -> topology.find(id).ifPresent(found -> visitor.accept(found, numbers)));
        }
    }

    private record Host(Endpoint endpoint, Listing active, Listing standby) {}

    /** Partitions by subtopology id and topic. */
    private static final class Listing {
        private final SortedMap<String, SortedMap<String, SortedSet<Integer>>> partitions = new TreeMap<>();

        SortedSet<Integer> of(Subtopology subtopology, String topic) {
            return partitions
                    .computeIfAbsent(subtopology.id(), id -> new TreeMap<>())
                    .computeIfAbsent(topic, name -> new TreeSet<>());
        }

        List<Partitions<String>> toList() {
            return partitions.values().stream()
                    .map(byTopic -> new Partitions<>(byTopic))
                    .filter(some -> !some.isEmpty())
                    .toList();
        }
    }

    private HostPartitions(KnownTopics topics) {
        this.topics = topics;
    }

    /** The hosts in the order of their first member ids. The members of a topology that is not ready serve nothing. */
    static List<EndpointPartitions> of(GroupDraft draft, StreamsGroup group) {
        HostPartitions all = new HostPartitions(KnownTopics.of(draft));
        SortedMap<Integer, Topology> running = new TreeMap<>();
        group.members().endpoints().forEach((id, endpoint) -> {
            Host host = all.hosts.computeIfAbsent(endpoint, added -> new Host(added, new Listing(), new Listing()));
            StreamsMember member = group.members().get(id);
            Topology topology = group.topologyOf(member);
            if (group.configured(draft, topology).isReady()) {
                all.servers.add(new Server(member, topology, host));
                running.put(topology.epoch(), topology);
            }
        });
        all.servers.forEach(all::listAssigned);
        all.servers.forEach(
                server -> all.listUnread(server, server.member().target().active()));
        all.servers.forEach(server -> all.listUnread(server, server.copies()));
        running.values().forEach(topology -> topology.subtopologies().forEach(all::listRest));
        return all.hosts.values().stream()
                .map(host -> new EndpointPartitions(
                        host.endpoint(), host.active().toList(), host.standby().toList()))
                .toList();
    }

    private void listAssigned(Server server) {
        Host host = server.host();
        server.forEach(server.assigned().active(), (subtopology, tasks) -> {
            for (String topic : subtopology.allSources()) {
                tasks.headSet(topics.partitions(topic)).forEach(task -> list(host, subtopology, topic, task));
            }
        });
        server.forEach(server.copies(), (subtopology, tasks) -> {
            for (String topic : subtopology.allSources()) {
                host.standby().of(subtopology, topic).addAll(tasks.headSet(topics.partitions(topic)));
            }
        });
    }

    private void listUnread(Server server, Partitions<String> tasks) {
        server.forEach(tasks, (subtopology, numbers) -> {
            List<String> sources = subtopology.allSources();
            numbers.forEach(task -> listUnread(subtopology, sources, task, server.host()));
        });
    }

    private void listRest(Subtopology subtopology) {
        List<String> sources = subtopology.allSources();
        int tasks = sources.stream().mapToInt(topics::partitions).max().orElse(0);
        Host first = null;
        for (int task = 0; task < tasks && first == null; task++) {
            first = hostOf(sources, task).orElse(null);
        }
        for (int task = 0; task < tasks && first != null; task++) {
            listUnread(subtopology, sources, task, first);
        }
    }

    /** Lists those of a task's partitions that are not listed yet. */
    private void listUnread(Subtopology subtopology, List<String> sources, int task, Host otherwise) {
        Host host = null;
        for (String topic : sources) {
            if (hostOf(topic, task) == null && task < topics.partitions(topic)) {
                host = host == null ? hostOf(sources, task).orElse(otherwise) : host;
                list(host, subtopology, topic, task);
            }
        }
    }

    private Optional<Host> hostOf(List<String> sources, int task) {
        return sources.stream()
                .flatMap(topic -> Stream.ofNullable(hostOf(topic, task)))
                .findFirst();
    }

    private @Nullable Host hostOf(String topic, int partition) {
        return listed.getOrDefault(topic, Map.of()).get(partition);
    }

    private void list(Host host, Subtopology subtopology, String topic, int partition) {
        host.active().of(subtopology, topic).add(partition);
        listed.computeIfAbsent(topic, name -> new HashMap<>()).put(partition, host);
    }
}
