package io.muster.gateway.broker.metadata;

import io.muster.core.value.topic.TopicInfo;
import io.muster.gateway.message.TopicIds;
import io.muster.runtime.port.TopicReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;

/** Collects the topics that one broker reports as present or absent. Topics with other errors are in neither set. */
record TopicFindings(Map<String, TopicInfo> present, Set<String> absent) {
    static TopicFindings none() {
        return new TopicFindings(new HashMap<>(), new HashSet<>());
    }

    /** @param racks is updated with the brokers in the answer */
    void add(MetadataResponse response, BrokerRacks racks) {
        racks.update(response.data().brokers());
        response.data().topics().forEach(topic -> {
            Errors error = Errors.forCode(topic.errorCode());
            if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION || error == Errors.INVALID_TOPIC_EXCEPTION) {
                absent.add(topic.name());
            } else if (!topic.partitions().isEmpty()) {
                UUID id = TopicIds.fromKafka(TopicIds.of(topic));
                present.put(
                        topic.name(),
                        new TopicInfo(topic.name(), id, topic.partitions().size(), racks.of(topic.partitions())));
            }
        });
    }

    TopicReport about(Collection<String> names, Set<String> deleted) {
        List<TopicInfo> some = new ArrayList<>();
        names.forEach(name -> {
            TopicInfo topic = present.get(name);
            if (topic != null) {
                some.add(topic);
            }
        });
        Set<String> gone = new TreeSet<>(names);
        gone.retainAll(absent);
        Set<String> surelyGone = new TreeSet<>(deleted);
        surelyGone.retainAll(gone);
        return new TopicReport(some, gone, surelyGone);
    }
}
