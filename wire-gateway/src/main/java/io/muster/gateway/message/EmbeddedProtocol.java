package io.muster.gateway.message;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.Struct;

/** Reads and writes the bytes that classic consumers exchange inside JoinGroup and SyncGroup. It goes by Kafka's schemas, because
 * the generated classes keep topics in a hash table that takes cubic time for names that collide. */
public final class EmbeddedProtocol {
    private static final short SUBSCRIPTION_VERSION = ConsumerProtocolSubscription.HIGHEST_SUPPORTED_VERSION;
    private static final short ASSIGNMENT_VERSION = ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION;
    private static final String ASSIGNED = "assigned_partitions";

    private EmbeddedProtocol() {}

    /** @param hasUserData whether a custom assignor has added data, which a consumer group would lose */
    public record Assignment(Partitions<String> partitions, boolean hasUserData) {}

    /**
     * The subscription under the member's first protocol. One that cannot be read has no topics and a negative version. Version 0 of
     * JoinGroup has no rebalance timeout, and the session timeout stands for it.
     */
    public static ClassicSubscription subscription(JoinGroupRequestData join) {
        List<String> protocols =
                join.protocols().stream().map(protocol -> protocol.name()).toList();
        byte[] metadata = protocols.isEmpty()
                ? new byte[0]
                : join.protocols().iterator().next().metadata();
        int rebalanceTimeoutMillis =
                join.rebalanceTimeoutMs() < 0 ? join.sessionTimeoutMs() : join.rebalanceTimeoutMs();
        return subscription(
                metadata, new ClassicProfile(join.sessionTimeoutMs(), protocols, -1), rebalanceTimeoutMillis);
    }

    /** The subscription in these bytes, with the session timeout and protocols of {@code known}; a negative version if there is none. */
    public static ClassicSubscription subscription(byte[] metadata, ClassicProfile known, int rebalanceTimeoutMillis) {
        // kafka-go and platformatic name version 1, but write only the fields of version 0.
        Optional<Struct> read = read(metadata, ConsumerProtocolSubscription.class, SUBSCRIPTION_VERSION)
                .or(() -> read(metadata, ConsumerProtocolSubscription.class, (short) 0)
                        .filter(fields -> Short.BYTES + fields.sizeOf() == metadata.length));
        if (read.isEmpty()) {
            ClassicProfile unread = new ClassicProfile(known.sessionTimeoutMillis(), known.protocols(), -1);
            return new ClassicSubscription(unread, rebalanceTimeoutMillis, List.of(), null, Partitions.none());
        }
        Struct fields = read.get();
        String rackId = fields.hasField("rack_id") ? fields.getString("rack_id") : null;
        return new ClassicSubscription(
                new ClassicProfile(
                        known.sessionTimeoutMillis(),
                        known.protocols(),
                        ByteBuffer.wrap(metadata).getShort()),
                rebalanceTimeoutMillis,
                Arrays.stream((Object[]) fields.get("topics"))
                        .map(String.class::cast)
                        .toList(),
                rackId == null || rackId.isEmpty() ? null : rackId,
                fields.hasField("owned_partitions") ? partitions(fields, "owned_partitions") : Partitions.none());
    }

    /** Empty if the bytes are malformed or too many. No bytes at all stand for no partitions. */
    public static Optional<Assignment> assignment(byte[] bytes) {
        if (bytes.length == 0) {
            return Optional.of(new Assignment(Partitions.none(), false));
        }
        return read(bytes, ConsumerProtocolAssignment.class, ASSIGNMENT_VERSION)
                .map(fields -> new Assignment(
                        partitions(fields, ASSIGNED),
                        fields.get("user_data") instanceof ByteBuffer userData && userData.hasRemaining()));
    }

    /** @param version of the member's subscription, 0 or more; the newest known one is used for a higher one */
    public static byte[] bytesOf(Partitions<String> assigned, int version) {
        short known = (short) Math.min(version, ASSIGNMENT_VERSION);
        Struct fields = new Struct(ConsumerProtocolAssignment.SCHEMAS[known]);
        Object[] topics = assigned.byKey().entrySet().stream()
                .map(topic -> fields.instance(ASSIGNED)
                        .set("topic", topic.getKey())
                        .set("partitions", topic.getValue().toArray()))
                .toArray();
        return withVersion(known, fields.set(ASSIGNED, topics));
    }

    /** A subscription of version 0 without user data. */
    public static byte[] subscriptionTo(Collection<String> topics) {
        return withVersion(
                (short) 0, new Struct(ConsumerProtocolSubscription.SCHEMA_0).set("topics", topics.toArray()));
    }

    private static byte[] withVersion(short version, Struct fields) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + fields.sizeOf()).putShort(version);
        fields.writeTo(bytes);
        return bytes.array();
    }

    /** Empty if the bytes are malformed or exceed the limits of a request. A future version is read as the newest known one. */
    private static Optional<Struct> read(byte[] embedded, Class<? extends Message> type, short newestVersion) {
        if (embedded.length > MessageSizeLimits.DEFAULT.clientRequestBytes()) {
            return Optional.empty();
        }
        try {
            ByteBuffer bytes = ByteBuffer.wrap(embedded);
            MessageLayout layout = MessageLayout.of(type, (short) Math.min(bytes.getShort(), newestVersion));
            return layout.count(bytes).hasTooManyElements()
                    ? Optional.empty()
                    : Optional.of(layout.schema().read(bytes));
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private static Partitions<String> partitions(Struct fields, String list) {
        Map<String, List<Integer>> all = new TreeMap<>();
        for (Object each : (Object[]) fields.get(list)) {
            Struct topic = (Struct) each;
            List<Integer> numbers = all.computeIfAbsent(topic.getString("topic"), none -> new ArrayList<>());
            for (Object partition : (Object[]) topic.get("partitions")) {
                if ((Integer) partition >= 0) {
                    numbers.add((Integer) partition);
                }
            }
        }
        return Partitions.copyOf(all);
    }
}
