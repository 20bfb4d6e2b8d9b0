package io.muster.gateway.broker.claim;

import io.muster.core.limit.ClientLimit;
import io.muster.core.value.PartitionScope;
import io.muster.gateway.broker.UpstreamException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a seek names, as the brokers' metadata has them.
 *
 * @param all ordered by topic and number
 */
record SeekPartitions(List<TopicPartition> all, Map<Node, List<TopicPartition>> byLeader) {

    /** Asks for the principal's operations too, so that a preview finds a missing ACL. */
    static MetadataRequest.Builder metadataRequest(PartitionScope scope) {
        return new MetadataRequest.Builder(new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(true)
                .setTopics(scope.namedTopics().stream()
                        .map(name -> new MetadataRequestTopic().setName(name))
                        .toList()));
    }

    /** Throws {@link SeekRefusal} if a partition does not exist or may not be committed, and fails retriably if it has no leader. */
    static SeekPartitions of(MetadataResponse metadata, PartitionScope scope) {
        Map<Integer, Node> brokers = metadata.brokersById();
        if (brokers.isEmpty()) {
            throw unavailable("the group's broker has no metadata yet");
        }
        List<TopicPartition> all = new ArrayList<>();
        Map<Node, List<TopicPartition>> byLeader = new TreeMap<>(Comparator.comparingInt(Node::id));
        for (String name : scope.namedTopics()) {
            Map<Integer, Integer> leaders =
                    leaders(name, metadata.data().topics().find(name));
            for (int number : numbers(scope, name, leaders)) {
                TopicPartition partition = new TopicPartition(name, number);
                if (!leaders.containsKey(number)) {
                    throw new SeekRefusal("Topic " + name + " has no partition " + number + ".");
                }
                Node leader = brokers.get(leaders.get(number));
                if (leader == null) {
                    throw unavailable(partition + " has no leader");
                }
                all.add(partition);
                byLeader.computeIfAbsent(leader, added -> new ArrayList<>()).add(partition);
            }
        }
        Optional<String> tooMany = ClientLimit.SEEK_PARTITIONS.refusal(all.size());
        if (tooMany.isPresent()) {
            throw new SeekRefusal(tooMany.get());
        }
        return new SeekPartitions(all, byLeader);
    }

    private static SortedSet<Integer> numbers(PartitionScope scope, String topic, Map<Integer, Integer> leaders) {
        SortedSet<Integer> numbers =
                new TreeSet<>(scope.partitions().byKey().getOrDefault(topic, Collections.emptySortedSet()));
        if (scope.topics().contains(topic)) {
            numbers.addAll(leaders.keySet());
        }
        return numbers;
    }

    /** From partition number to broker id. */
    private static Map<Integer, Integer> leaders(String name, @Nullable MetadataResponseTopic topic) {
        if (topic == null) {
            throw unavailable("the brokers said nothing of topic " + name);
        }
        Errors error = Errors.forCode(topic.errorCode());
        if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.INVALID_TOPIC_EXCEPTION) {
            throw new SeekRefusal("There is no topic " + name + ".");
        }
        if (error == Errors.TOPIC_AUTHORIZATION_FAILED || (error == Errors.NONE && !mayRead(topic))) {
            throw SeekRefusal.unauthorized(name);
        }
        if (error != Errors.NONE) {
            throw unavailable("the brokers answered " + error.name() + " for topic " + name);
        }
        return topic.partitions().stream()
                .collect(Collectors.toMap(
                        MetadataResponsePartition::partitionIndex, MetadataResponsePartition::leaderId));
    }

    /** If the broker does not say, the commit finds out. */
    private static boolean mayRead(MetadataResponseTopic topic) {
        int operations = topic.topicAuthorizedOperations();
        return operations == MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED
                || (operations & (1 << AclOperation.READ.code())) != 0;
    }

    private static CompletionException unavailable(String message) {
        return new CompletionException(new UpstreamException(message));
    }
}
