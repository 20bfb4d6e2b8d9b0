package io.muster.gateway.kafka.api.common;

import io.muster.core.message.StreamsHeartbeat;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the errors in a response, each with its group.
 *
 * @param sink gets each error once per response and group
 */
public record GroupErrors(Consumer<Found> sink) {
    /** These are steps of the classic protocol. */
    private static final Set<Errors> EXPECTED =
            EnumSet.of(Errors.NONE, Errors.MEMBER_ID_REQUIRED, Errors.REBALANCE_IN_PROGRESS);

    private static final byte GROUP_KEY = 0;

    /** A larger answer of the broker passes unread. */
    private static final int MAX_SEARCHED_BYTES = 1024 * 1024;

    /** An error. The member id and the message may be empty. */
    public record Found(String groupId, String memberId, Errors error, String message) {}

    /** Does nothing for APIs that are not about groups. A heartbeat without an error costs a few comparisons. */
    public void find(ApiMessage request, ApiMessage response) {
        if (request instanceof ConsumerGroupHeartbeatRequestData asked
                && response instanceof ConsumerGroupHeartbeatResponseData answer) {
            if (!isNeedlessLeave(asked.memberEpoch(), answer.errorCode())) {
                add(asked.groupId(), asked.memberId(), answer.errorCode(), answer.errorMessage());
            }
        } else if (request instanceof StreamsGroupHeartbeatRequestData asked
                && response instanceof StreamsGroupHeartbeatResponseData answer) {
            if (!isNeedlessLeave(asked.memberEpoch(), answer.errorCode())) {
                addOfStreamsHeartbeat(asked, answer);
            }
        } else {
            findInOffsets(request, response);
            findInMembership(request, response);
            findInAdministration(response);
        }
    }

    /**
     * A broker's answer if it has a refusal, so that it is encoded anew: that is where a gateway notes refusals
     * (ADR 16). Any other answer passes as it came.
     */
    public static Optional<ApiMessage> ifRefusal(ApiMessage request, ApiMessage answer) {
        List<Found> found = new ArrayList<>(0);
        new GroupErrors(found::add).find(request, answer);
        return found.isEmpty() ? Optional.empty() : Optional.of(answer);
    }

    /** Passes a request to the broker, and has a refusal in its answer noted. */
    public static Route forwardReportingErrors(KafkaRequest request, ApiMessage asked) {
        ApiKeys api = request.api();
        short version = request.version();
        return Route.Forward.rewritten(new Route.ResponseRewrite() {
            @Override
            public boolean appliesTo(ByteBuffer[] frame) {
                return Arrays.stream(frame).mapToInt(ByteBuffer::remaining).sum() <= MAX_SEARCHED_BYTES;
            }

            @Override
            public Optional<ApiMessage> rewrite(ByteBuffer body) {
                return ifRefusal(asked, KafkaFrames.readResponse(body, api, version));
            }
        });
    }

    /** The Java client also leaves if it closes before it has joined. */
    private static boolean isNeedlessLeave(int memberEpoch, short code) {
        return memberEpoch < 0 && isNoMember(code);
    }

    private static boolean isNoMember(short code) {
        return code == Errors.UNKNOWN_MEMBER_ID.code() || code == Errors.GROUP_ID_NOT_FOUND.code();
    }

    private static boolean isRefusal(short code) {
        return code != 0 && !EXPECTED.contains(Errors.forCode(code));
    }

    private void findInOffsets(ApiMessage request, ApiMessage response) {
        if (request instanceof OffsetCommitRequestData asked && response instanceof OffsetCommitResponseData answer) {
            PartitionErrors errors = new PartitionErrors(asked.groupId(), asked.memberId());
            answer.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.add(topic.name(), each.partitionIndex(), each.errorCode())));
        } else if (request instanceof TxnOffsetCommitRequestData asked
                && response instanceof TxnOffsetCommitResponseData answer) {
            PartitionErrors errors = new PartitionErrors(asked.groupId(), asked.memberId());
            answer.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.add(topic.name(), each.partitionIndex(), each.errorCode())));
        } else if (request instanceof OffsetDeleteRequestData asked
                && response instanceof OffsetDeleteResponseData answer) {
            PartitionErrors errors = new PartitionErrors(asked.groupId(), "").ofGroup(answer.errorCode());
            answer.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.add(topic.name(), each.partitionIndex(), each.errorCode())));
        } else if (request instanceof OffsetFetchRequestData asked
                && response instanceof OffsetFetchResponseData answer) {
            findInFetch(asked, answer);
        }
    }

    /** Up to version 7 the request is about one group, later about a list. */
    private void findInFetch(OffsetFetchRequestData asked, OffsetFetchResponseData answer) {
        PartitionErrors single = new PartitionErrors(asked.groupId(), "").ofGroup(answer.errorCode());
        answer.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> single.add(topic.name(), each.partitionIndex(), each.errorCode())));
        String memberId = asked.groups().size() == 1 ? asked.groups().get(0).memberId() : null;
        answer.groups().forEach(group -> {
            PartitionErrors errors = new PartitionErrors(group.groupId(), memberId).ofGroup(group.errorCode());
            group.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.add(topic.name(), each.partitionIndex(), each.errorCode())));
        });
    }

    private void findInMembership(ApiMessage request, ApiMessage response) {
        if (request instanceof FindCoordinatorRequestData asked
                && asked.keyType() == GROUP_KEY
                && response instanceof FindCoordinatorResponseData answer) {
            add(asked.key(), "", answer.errorCode(), answer.errorMessage());
            answer.coordinators().forEach(each -> add(each.key(), "", each.errorCode(), each.errorMessage()));
        } else if (request instanceof JoinGroupRequestData asked && response instanceof JoinGroupResponseData answer) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), "");
        } else if (request instanceof SyncGroupRequestData asked && response instanceof SyncGroupResponseData answer) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), "");
        } else if (request instanceof HeartbeatRequestData asked && response instanceof HeartbeatResponseData answer) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), "");
        } else if (request instanceof LeaveGroupRequestData asked
                && response instanceof LeaveGroupResponseData answer) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), "");
            Set<Short> seen = new HashSet<>();
            answer.members().stream()
                    .filter(each -> seen.add(each.errorCode()))
                    .forEach(each -> add(asked.groupId(), each.memberId(), each.errorCode(), ""));
        } else if (request instanceof StreamsGroupTopologyDescriptionUpdateRequestData asked
                && response instanceof StreamsGroupTopologyDescriptionUpdateResponseData answer
                // It can arrive after its member's leave. A member that was removed is refused its heartbeat too.
                && !isNoMember(answer.errorCode())) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), answer.errorMessage());
        }
    }

    private void findInAdministration(ApiMessage response) {
        if (response instanceof DeleteGroupsResponseData answer) {
            answer.results().forEach(each -> add(each.groupId(), "", each.errorCode(), ""));
        } else if (response instanceof DescribeGroupsResponseData answer) {
            answer.groups().forEach(each -> addOfDescribe(each.groupId(), each.errorCode(), each.errorMessage()));
        } else if (response instanceof ConsumerGroupDescribeResponseData answer) {
            answer.groups().forEach(each -> addOfDescribe(each.groupId(), each.errorCode(), each.errorMessage()));
        } else if (response instanceof StreamsGroupDescribeResponseData answer) {
            answer.groups().forEach(each -> addOfDescribe(each.groupId(), each.errorCode(), each.errorMessage()));
        } else if (response instanceof IncrementalAlterConfigsResponseData answer) {
            answer.responses()
                    .forEach(each -> addOfConfig(
                            each.resourceType(), each.resourceName(), each.errorCode(), each.errorMessage()));
        } else if (response instanceof AlterConfigsResponseData answer) {
            answer.responses()
                    .forEach(each -> addOfConfig(
                            each.resourceType(), each.resourceName(), each.errorCode(), each.errorMessage()));
        } else if (response instanceof DescribeConfigsResponseData answer) {
            answer.results()
                    .forEach(each -> addOfConfig(
                            each.resourceType(), each.resourceName(), each.errorCode(), each.errorMessage()));
        }
    }

    /** A fence is how an instance that waited for a classic application is told to join (ADR 15). */
    private void addOfStreamsHeartbeat(
            StreamsGroupHeartbeatRequestData asked, StreamsGroupHeartbeatResponseData answer) {
        if (asked.memberEpoch() != StreamsHeartbeat.WAITING_EPOCH
                || answer.errorCode() != Errors.FENCED_MEMBER_EPOCH.code()) {
            add(asked.groupId(), asked.memberId(), answer.errorCode(), answer.errorMessage());
        }
    }

    /** Admin clients find out a group's type by trying one describe after another. */
    private void addOfDescribe(String groupId, short code, @Nullable String message) {
        if (code != Errors.GROUP_ID_NOT_FOUND.code()) {
            add(groupId, "", code, message);
        }
    }

    private void addOfConfig(byte resourceType, String name, short code, @Nullable String message) {
        if (resourceType == ConfigResource.Type.GROUP.id()) {
            add(name, "", code, message);
        }
    }

    private void add(String groupId, @Nullable String memberId, short code, @Nullable String message) {
        if (isRefusal(code)) {
            sink.accept(new Found(
                    groupId,
                    Objects.requireNonNullElse(memberId, ""),
                    Errors.forCode(code),
                    Objects.requireNonNullElse(message, "")));
        }
    }

    /** Reports each error of a group's partitions once, with the first partition that has it. */
    private final class PartitionErrors {
        private final String groupId;
        private final @Nullable String memberId;
        private final List<Short> seen = new ArrayList<>(0);
        private boolean groupRefused;

        PartitionErrors(String groupId, @Nullable String memberId) {
            this.groupId = groupId;
            this.memberId = memberId;
        }

        /** An error of the group hides those of its partitions. */
        PartitionErrors ofGroup(short code) {
            groupRefused = code != 0;
            if (isNew(code)) {
                GroupErrors.this.add(groupId, memberId, code, "");
            }
            return this;
        }

        /** @param topic empty in versions that name topics by id */
        void add(@Nullable String topic, int partition, short code) {
            if (!groupRefused && isNew(code)) {
                GroupErrors.this.add(
                        groupId,
                        memberId,
                        code,
                        "First at partition " + (topic == null || topic.isEmpty() ? "" : topic + "-") + partition
                                + ".");
            }
        }

        private boolean isNew(short code) {
            return code != 0 && !seen.contains(code) && seen.add(code);
        }
    }
}
