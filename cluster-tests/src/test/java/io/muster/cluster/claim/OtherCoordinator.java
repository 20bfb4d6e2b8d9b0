package io.muster.cluster.claim;

import io.muster.cluster.kafka.Relay;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** A proxy that makes a Kafka broker's group coordinator behave like that of another product. */
final class OtherCoordinator implements AutoCloseable {
    /** How a coordinator may differ from Kafka's. */
    enum Trait {
        /** Redpanda, by its source of 2024: a subscription is valid once its topics are read. */
        READS_ONLY_TOPICS,
        /** Redpanda: a static replacement is answered like a rebalance, with the new member as the leader. */
        NAMES_THE_NEW_LEADER,
        /** Takes metadata that it cannot read for a subscription to nothing. */
        IGNORES_BAD_SUBSCRIPTIONS,
        /** Reports success for the commits of unknown members. */
        ACKNOWLEDGES_ANY_COMMIT
    }

    private static final Set<ApiKeys> CHANGED =
            Set.of(ApiKeys.JOIN_GROUP, ApiKeys.OFFSET_COMMIT, ApiKeys.OFFSET_DELETE);

    private final Relay relay;
    private volatile Set<Trait> traits = Set.of();

    /** Of the latest join; the proxy serves one group at a time, whose topic has its name. */
    private volatile boolean missesTopic;

    OtherCoordinator(int brokerPort) {
        this.relay = new Relay(brokerPort, () -> {
            Map<Integer, RequestHeader> asked = new ConcurrentHashMap<>();
            return new Relay.Drivers(
                    (from, to) -> copy(from, to, frame -> request(frame, asked)),
                    (from, to) -> copy(from, to, frame -> response(frame, asked)));
        });
    }

    int port() {
        return relay.port();
    }

    void behave(Trait... next) {
        traits = Set.copyOf(Arrays.asList(next));
    }

    private static void copy(InputStream from, OutputStream to, UnaryOperator<ByteBuffer> change) throws IOException {
        DataInputStream in = new DataInputStream(from);
        while (true) {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            ByteBuffer frame = change.apply(ByteBuffer.wrap(bytes));
            to.write(ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                    .putInt(frame.remaining())
                    .put(frame)
                    .array());
        }
    }

    private ByteBuffer request(ByteBuffer frame, Map<Integer, RequestHeader> asked) {
        ByteBuffer body = frame.duplicate();
        RequestHeader header = RequestHeader.parse(body);
        asked.put(header.correlationId(), header);
        if (header.apiKey() == ApiKeys.JOIN_GROUP) {
            JoinGroupRequestData join = new JoinGroupRequestData(new ByteBufferAccessor(body), header.apiVersion());
            missesTopic = traits.contains(Trait.IGNORES_BAD_SUBSCRIPTIONS)
                    || (traits.contains(Trait.READS_ONLY_TOPICS)
                            && namesOnlyOthers(
                                    join.protocols().iterator().next().metadata(), join.groupId()));
        }
        return frame;
    }

    private static boolean namesOnlyOthers(byte[] metadata, String topic) {
        ByteBuffer bytes = ByteBuffer.wrap(metadata);
        try {
            bytes.getShort();
            for (int left = bytes.getInt(); left > 0; left--) {
                byte[] name = new byte[bytes.getShort()];
                bytes.get(name);
                if (new String(name, StandardCharsets.UTF_8).equals(topic)) {
                    return false;
                }
            }
            return true;
        } catch (BufferUnderflowException truncated) {
            return false;
        }
    }

    private ByteBuffer response(ByteBuffer frame, Map<Integer, RequestHeader> asked) {
        RequestHeader request = asked.remove(frame.getInt(0));
        if (request == null || !CHANGED.contains(request.apiKey())) {
            return frame;
        }
        short version = request.apiVersion();
        ResponseHeader header = ResponseHeader.parse(frame, request.apiKey().responseHeaderVersion(version));
        ByteBufferAccessor body = new ByteBufferAccessor(frame);
        ApiMessage answer = switch (request.apiKey()) {
            case JOIN_GROUP -> joined(new JoinGroupResponseData(body, version));
            case OFFSET_DELETE -> deleted(new OffsetDeleteResponseData(body, version));
            default -> committed(new OffsetCommitResponseData(body, version));
        };
        return RequestUtils.serialize(header.data(), header.headerVersion(), answer, version);
    }

    private ApiMessage joined(JoinGroupResponseData answer) {
        return traits.contains(Trait.NAMES_THE_NEW_LEADER) && answer.skipAssignment()
                ? answer.setSkipAssignment(false).setLeader(answer.memberId())
                : answer;
    }

    /** A coordinator that believes it knows the subscription lets the offsets of all other topics go. */
    private ApiMessage deleted(OffsetDeleteResponseData answer) {
        if (missesTopic) {
            answer.topics()
                    .forEach(topic ->
                            topic.partitions().forEach(partition -> partition.setErrorCode(Errors.NONE.code())));
        }
        return answer;
    }

    private ApiMessage committed(OffsetCommitResponseData answer) {
        if (traits.contains(Trait.ACKNOWLEDGES_ANY_COMMIT)) {
            answer.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(partition -> partition.errorCode() == Errors.UNKNOWN_MEMBER_ID.code())
                    .forEach(partition -> partition.setErrorCode(Errors.NONE.code()));
        }
        return answer;
    }

    @Override
    public void close() {
        relay.close();
    }
}
