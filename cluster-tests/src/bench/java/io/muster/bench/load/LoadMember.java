package io.muster.bench.load;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A client that takes on each assignment at once, and joins again when it is fenced. Its caller decides when it sends. */
public final class LoadMember {
    private final String id = UUID.randomUUID().toString();
    private final LoadGroup group;
    private final MemberCodec codec;
    private final int connection;

    private int epoch = MemberCodec.JOIN_EPOCH;
    private List<Integer> owned = List.of();
    private boolean acknowledged = true;

    /** As a client's, the heartbeat after a failed one says what the member owns. */
    private boolean lastHeartbeatFailed;

    /** The heartbeat that changes nothing, encoded for the present epoch. */
    private @Nullable EncodedRequest keepAlive;

    private int intervalMillis;
    private long lastAnswerNanos;
    private long longestGapNanos;
    private boolean fenced;

    /** @param connection which of the connections to its coordinator it uses */
    LoadMember(LoadGroup group, MemberCodec codec, int connection) {
        this.group = group;
        this.codec = codec;
        this.connection = connection;
    }

    public String id() {
        return id;
    }

    /** Sends the next heartbeat: a join, an acknowledgement or one that changes nothing. The last one must have ended. */
    public void heartbeat(Consumer<Errors> onEnd) {
        short version = group.version(codec.apiKey());
        group.send(connection, nextHeartbeat(), body -> onHeartbeatResponse(codec.decode(body, version)), error -> {
            lastHeartbeatFailed = error != Errors.NONE;
            onEnd.accept(error);
        });
    }

    /** Commits offset 0, the end of an empty log, for the first partition that it owns. Fails if it has lost its partitions. */
    public void commit(Consumer<Errors> onEnd) {
        if (owned.isEmpty()) {
            onEnd.accept(Errors.UNKNOWN_MEMBER_ID);
            return;
        }
        short version = group.version(ApiKeys.OFFSET_COMMIT);
        OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic()
                .setName(group.topic().name())
                .setTopicId(group.topic().id())
                .setPartitions(List.of(new OffsetCommitRequestPartition()
                        .setPartitionIndex(owned.get(0))
                        .setCommittedOffset(0)));
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId(group.id())
                .setMemberId(id)
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(topic));
        group.send(
                connection,
                new EncodedRequest(request, version),
                body -> errorOf(new OffsetCommitResponseData(body, version)),
                onEnd);
    }

    /** Begins anew with {@link #longestGap} and {@link #wasFenced}. It must have had an answer. */
    public void resetObservations() {
        longestGapNanos = 0;
        fenced = false;
    }

    /** The longest time between two heartbeats that were answered without an error. */
    public Duration longestGap() {
        return Duration.ofNanos(longestGapNanos);
    }

    public boolean wasFenced() {
        return fenced;
    }

    /** Whether a heartbeat has succeeded after this {@link System#nanoTime}. */
    public boolean wasAnsweredAfter(long nanos) {
        return lastAnswerNanos - nanos > 0;
    }

    void leave(Consumer<Errors> onEnd) {
        short version = group.version(codec.apiKey());
        group.send(
                connection,
                encode(MemberCodec.LEAVE_EPOCH, null),
                body -> codec.decode(body, version).error(),
                onEnd);
    }

    void fetchOffsets(Consumer<Errors> onEnd) {
        short version = group.version(ApiKeys.OFFSET_FETCH);
        OffsetFetchRequestTopics topic = new OffsetFetchRequestTopics()
                .setName(group.topic().name())
                .setTopicId(group.topic().id())
                .setPartitionIndexes(owned);
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setRequireStable(true)
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId(group.id())
                        .setMemberId(id)
                        .setMemberEpoch(epoch)
                        .setTopics(List.of(topic))));
        group.send(
                connection,
                new EncodedRequest(request, version),
                body -> Errors.forCode(new OffsetFetchResponseData(body, version)
                        .groups()
                        .get(0)
                        .errorCode()),
                onEnd);
    }

    /** Describes consumer groups on its connection. Ends with the first error of any. */
    void describe(List<String> groupIds, Consumer<Errors> onEnd) {
        short version = group.version(ApiKeys.CONSUMER_GROUP_DESCRIBE);
        group.send(
                connection,
                new EncodedRequest(new ConsumerGroupDescribeRequestData().setGroupIds(groupIds), version),
                body -> new ConsumerGroupDescribeResponseData(body, version)
                        .groups().stream()
                                .map(described -> Errors.forCode(described.errorCode()))
                                .filter(error -> error != Errors.NONE)
                                .findFirst()
                                .orElse(Errors.NONE),
                onEnd);
    }

    /** The first member of another group, on the same connection. */
    LoadMember inNewGroup() {
        return new LoadMember(group.another(), codec, connection);
    }

    LoadGroup group() {
        return group;
    }

    /** The heartbeat interval that it was last told. */
    Duration interval() {
        return Duration.ofMillis(intervalMillis);
    }

    int epoch() {
        return epoch;
    }

    List<Integer> owned() {
        return owned;
    }

    boolean hasAcknowledged() {
        return acknowledged;
    }

    boolean isSettledAt(int groupEpoch) {
        return epoch == groupEpoch && acknowledged && !owned.isEmpty();
    }

    int connectionNumber() {
        return connection;
    }

    /** Opens it, if need be. */
    LoadConnection connection() {
        return group.connection(connection);
    }

    private EncodedRequest nextHeartbeat() {
        if (epoch == MemberCodec.JOIN_EPOCH || !acknowledged || lastHeartbeatFailed) {
            return encode(epoch, owned);
        }
        if (keepAlive == null) {
            keepAlive = encode(epoch, null);
        }
        return keepAlive;
    }

    private EncodedRequest encode(int memberEpoch, @Nullable List<Integer> reported) {
        return new EncodedRequest(
                codec.encode(new MemberCodec.Request(group.id(), id, memberEpoch, group.topic(), reported)),
                group.version(codec.apiKey()));
    }

    private Errors onHeartbeatResponse(MemberCodec.Response response) {
        Errors error = response.error();
        if (error == Errors.NONE) {
            long now = System.nanoTime();
            longestGapNanos = Math.max(longestGapNanos, now - lastAnswerNanos);
            lastAnswerNanos = now;
            intervalMillis = response.intervalMillis();
            List<Integer> assigned = response.assigned();
            moveTo(response.epoch(), assigned == null ? owned : assigned);
        } else if (error == Errors.FENCED_MEMBER_EPOCH || error == Errors.UNKNOWN_MEMBER_ID) {
            fenced = true;
            moveTo(MemberCodec.JOIN_EPOCH, List.of());
        }
        return error;
    }

    /** The heartbeat that was just answered has acknowledged what the member owned until now. */
    private void moveTo(int newEpoch, List<Integer> assigned) {
        boolean sameAssignment = assigned.equals(owned);
        if (newEpoch != epoch || !sameAssignment || !acknowledged) {
            epoch = newEpoch;
            owned = assigned;
            acknowledged = sameAssignment;
            keepAlive = null;
            group.onChange();
        }
    }

    private static Errors errorOf(OffsetCommitResponseData response) {
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }
}
