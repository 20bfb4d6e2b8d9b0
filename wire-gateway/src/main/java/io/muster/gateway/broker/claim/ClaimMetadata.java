package io.muster.gateway.broker.claim;

import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.SchemaException;

/**
 * The protocol metadata of Muster's member, which carries the claim's subscription and mark (ADR 3).
 *
 * <p>It is a whole subscription of version 0, with the mark as its user data, under a header that says version 1. A broker reads the topics as
 * version 0, whatever the header says. To convert the group for an outside consumer it reads version 1, and fails at the missing field.
 *
 * <p>{@link ClaimSubscription#ALL} has the only form that releases before feature level 9 know. It announces two topics, and ends after the
 * first, which is the mark. A broker that cannot parse the topics keeps all offsets, but other malformed metadata would fail the join.
 * It ends inside the list of topics, because Redpanda reads nothing after that list.
 */
public final class ClaimMetadata {
    private static final short BODY_VERSION = 0;
    private static final short HEADER_VERSION = 1;
    private static final byte[] UNMARKED = {0};
    private static final int TRUNCATED_HEADER_BYTES = Short.BYTES + Integer.BYTES + Short.BYTES;
    private static final int ANNOUNCED_TOPICS = 2;

    private ClaimMetadata() {}

    /** @param mark ASCII; empty for a claim without one */
    static byte[] of(String mark, ClaimSubscription subscription) {
        byte[] text = mark.getBytes(StandardCharsets.US_ASCII);
        if (subscription.all()) {
            return truncated(text);
        }
        ConsumerProtocolSubscription body = new ConsumerProtocolSubscription()
                .setTopics(List.copyOf(subscription.topics()))
                .setUserData(ByteBuffer.wrap(text));
        byte[] metadata = MessageUtil.toVersionPrefixedBytes(BODY_VERSION, body);
        ByteBuffer.wrap(metadata).putShort(HEADER_VERSION);
        return metadata;
    }

    private static byte[] truncated(byte[] mark) {
        if (mark.length == 0) {
            return UNMARKED.clone();
        }
        return ByteBuffer.allocate(TRUNCATED_HEADER_BYTES + mark.length)
                .putShort(BODY_VERSION)
                .putInt(ANNOUNCED_TOPICS)
                .putShort((short) mark.length)
                .put(mark)
                .array();
    }

    /** The mark in a member's metadata; empty if it has none, or the broker did not name it. */
    public static String markIn(byte[] metadata) {
        ByteBuffer mark = bodyOf(metadata)
                .map(ConsumerProtocolSubscription::userData)
                .orElseGet(() -> ByteBuffer.wrap(metadata).position(Math.min(TRUNCATED_HEADER_BYTES, metadata.length)));
        return StandardCharsets.US_ASCII.decode(mark).toString();
    }

    static ClaimSubscription subscriptionIn(byte[] metadata) {
        return bodyOf(metadata)
                .map(body -> new ClaimSubscription(new TreeSet<>(body.topics()), false))
                .orElse(ClaimSubscription.ALL);
    }

    private static Optional<ConsumerProtocolSubscription> bodyOf(byte[] metadata) {
        ByteBuffer bytes = ByteBuffer.wrap(metadata);
        try {
            return ConsumerProtocol.deserializeVersion(bytes) == HEADER_VERSION
                    ? Optional.of(ConsumerProtocol.deserializeConsumerProtocolSubscription(bytes, BODY_VERSION))
                    : Optional.empty();
        } catch (SchemaException malformed) {
            return Optional.empty();
        }
    }

    /**
     * The mark of another cluster of our name that holds the group.
     *
     * @param claimName the instance id of Muster's member
     * @param memberId the member id that is recorded as ours; empty if there is none
     */
    static Optional<String> foreignMark(DescribedGroup group, String claimName, String memberId, ClaimMarks marks) {
        return group.members().stream()
                .filter(member -> claimName.equals(member.groupInstanceId()))
                .filter(member -> !member.memberId().equals(memberId))
                .map(member -> markIn(member.memberMetadata()))
                .filter(marks::isForeign)
                .findFirst();
    }
}
