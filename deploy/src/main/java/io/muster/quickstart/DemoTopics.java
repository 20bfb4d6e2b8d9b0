package io.muster.quickstart;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates a demo's topics, unless an earlier run has. */
final class DemoTopics {
    private DemoTopics() {}

    static void create(Map<String, Object> client, List<NewTopic> topics)
            throws QuickstartException, InterruptedException {
        try (Admin admin = Admin.create(client)) {
            for (Map.Entry<String, KafkaFuture<Void>> created :
                    admin.createTopics(topics).values().entrySet()) {
                awaitCreated(created.getKey(), created.getValue());
            }
        }
    }

    private static void awaitCreated(String topic, KafkaFuture<Void> created)
            throws QuickstartException, InterruptedException {
        try {
            created.get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new QuickstartException("topic " + topic + " cannot be created: " + e.getCause(), e);
            }
        }
    }
}
