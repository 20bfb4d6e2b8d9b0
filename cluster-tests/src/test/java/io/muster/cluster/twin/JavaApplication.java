package io.muster.cluster.twin;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.twin.Fact.Kind;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A poll loop in this JVM. Without automatic commits, it commits after each batch. It crashes by closing at once, without leaving. */
final class JavaApplication implements ConsumerRebalanceListener {
    /** The detail of what the client reports from within its {@code close}. */
    static final String CLOSING = "closing";

    private final Member member;
    private boolean closing;

    private JavaApplication(Member member) {
        this.member = member;
    }

    static void run(Member member) {
        var consumer = ClientSettings.of(member.settings()).newConsumer();
        JavaApplication application = new JavaApplication(member);
        try {
            application.consume(consumer);
        } finally {
            application.closing = true;
            consumer.close(
                    member.crashes()
                            ? CloseOptions.groupMembershipOperation(
                                            CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP)
                                    .withTimeout(Duration.ZERO)
                            : CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.DEFAULT));
        }
    }

    private void consume(KafkaConsumer<String, String> consumer) {
        boolean commits = member.twin().client().commitsManually();
        while (member.runsAfter(Duration.ZERO)) {
            Set<String> topics = member.twin().subscription();
            if (!topics.equals(consumer.subscription())) {
                consumer.subscribe(topics, this);
            }
            ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
            records.forEach(
                    each -> member.note(Kind.READ, each.topic() + "-" + each.partition(), each.offset(), each.value()));
            try {
                if (commits && !records.isEmpty()) {
                    consumer.commitSync();
                }
            } catch (KafkaException e) {
                member.note(e);
            }
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        note(Kind.ASSIGNED, partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        note(Kind.REVOKED, partitions);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        note(Kind.LOST, partitions);
    }

    private void note(Kind kind, Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> member.note(kind, partition.toString(), 0, closing ? CLOSING : ""));
    }
}
