package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.GroupType;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * ConsumerGroupHeartbeat (KIP-848). A null field did not change since the last heartbeat.
 *
 * @param subscribedTopicNames sorted here, because the shard's thread may decide on a heartbeat several times
 * @param ownedPartitions by topic id
 */
public record ConsumerHeartbeat(
        Sender sender,
        @Nullable List<String> subscribedTopicNames,
        @Nullable String subscribedTopicRegex,
        @Nullable String serverAssignor,
        @Nullable Partitions<UUID> ownedPartitions,
        Delivery delivery)
        implements ConsumerCommand, MemberHeartbeat {
    public ConsumerHeartbeat {
        subscribedTopicNames = subscribedTopicNames == null
                ? null
                : subscribedTopicNames.stream().sorted().toList();
    }

    /** A heartbeat as its client sent it. */
    public ConsumerHeartbeat(
            Sender sender,
            @Nullable List<String> subscribedTopicNames,
            @Nullable String subscribedTopicRegex,
            @Nullable String serverAssignor,
            @Nullable Partitions<UUID> ownedPartitions) {
        this(sender, subscribedTopicNames, subscribedTopicRegex, serverAssignor, ownedPartitions, Delivery.PLAIN);
    }

    @Override
    public GroupType groupType() {
        return GroupType.CONSUMER;
    }

    /** Whether this is a full request, which requires a full response. */
    public boolean isFull() {
        return rebalanceTimeoutMillis() != -1
                && (subscribedTopicNames != null || subscribedTopicRegex != null)
                && ownedPartitions != null;
    }

    @Override
    public boolean isKeepAlive() {
        return memberEpoch() > 0
                && sender.isUnchanged()
                && subscribedTopicNames == null
                && subscribedTopicRegex == null
                && serverAssignor == null
                && ownedPartitions == null;
    }

    @Override
    public ConsumerHeartbeat asKeepAlive() {
        return new ConsumerHeartbeat(sender.unchanged(), null, null, null, null, delivery.asRepeated(false));
    }

    @Override
    public ConsumerHeartbeat asRepeatedKeepAlive() {
        return new ConsumerHeartbeat(sender.unchanged(), null, null, null, null, delivery.asRepeated(true));
    }

    /** The same heartbeat under another member id. */
    public ConsumerHeartbeat withMemberId(String id) {
        return withSender(sender.withMemberId(id));
    }

    @Override
    public ConsumerHeartbeat withSender(Sender next) {
        return new ConsumerHeartbeat(
                next, subscribedTopicNames, subscribedTopicRegex, serverAssignor, ownedPartitions, delivery);
    }

    @Override
    public ConsumerHeartbeat withConnection(Connection current) {
        return withDelivery(delivery.on(current));
    }

    @Override
    public ConsumerHeartbeat withDelivery(Delivery next) {
        return new ConsumerHeartbeat(
                sender, subscribedTopicNames, subscribedTopicRegex, serverAssignor, ownedPartitions, next);
    }
}
