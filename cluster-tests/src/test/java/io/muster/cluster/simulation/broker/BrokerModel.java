package io.muster.cluster.simulation.broker;

import io.muster.cluster.simulation.broker.OffsetsModel.Committed;
import io.muster.support.Timers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests about groups, offsets and transactions as Kafka 4 does. It allows everything, takes commits of any topic, and
 * converts no group. Confined to the thread of its timers.
 */
public final class BrokerModel {
    private static final int MIN_SESSION_MILLIS = 6_000;
    private static final int MAX_SESSION_MILLIS = 1_800_000;

    /** Later versions name topics by id, or belong to the transactions of Kafka 4. */
    private static final Map<ApiKeys, Integer> MAX_VERSIONS = Map.of(
            ApiKeys.OFFSET_COMMIT, 9,
            ApiKeys.OFFSET_FETCH, 9,
            ApiKeys.DELETE_TOPICS, 5,
            ApiKeys.TXN_OFFSET_COMMIT, 4,
            ApiKeys.INIT_PRODUCER_ID, 4,
            ApiKeys.END_TXN, 4);

    /** @param fences false for a defective broker, which takes the commits of a member that was replaced */
    public record Settings(Node address, long initialDelayMillis, boolean fences) {}

    private final Timers timers;
    private final Settings settings;
    private final OffsetsModel offsets;
    private final Map<String, ClassicGroupModel> groups = new TreeMap<>();
    private final Set<String> consumerGroups = new HashSet<>();
    private int lastMember;

    public BrokerModel(Timers timers, Settings settings, OffsetsModel.Listener listener) {
        this.timers = timers;
        this.settings = settings;
        this.offsets = new OffsetsModel(listener);
    }

    public static short maxVersion(ApiKeys api) {
        return MAX_VERSIONS.getOrDefault(api, (int) api.latestVersion(false)).shortValue();
    }

    /** Responds at once, except to JoinGroup and SyncGroup. */
    public void handle(ApiMessage request, short version, Consumer<ApiMessage> respond) {
        if (request instanceof JoinGroupRequestData join) {
            join(join, version, respond::accept);
        } else if (request instanceof SyncGroupRequestData sync) {
            group(sync.groupId())
                    .ifPresentOrElse(
                            group -> group.sync(sync, respond::accept),
                            () -> respond.accept(
                                    new SyncGroupResponseData().setErrorCode(Errors.UNKNOWN_MEMBER_ID.code())));
        } else {
            respond.accept(answer(request, version));
        }
    }

    /** The response to any request but JoinGroup and SyncGroup. */
    public ApiMessage answer(ApiMessage request, short version) {
        return switch (ApiKeys.forId(request.apiKey())) {
            case FIND_COORDINATOR -> findCoordinator((FindCoordinatorRequestData) request);
            case HEARTBEAT -> heartbeat((HeartbeatRequestData) request);
            case LEAVE_GROUP -> leave((LeaveGroupRequestData) request);
            case DESCRIBE_GROUPS -> describe((DescribeGroupsRequestData) request, version);
            case DELETE_GROUPS -> delete((DeleteGroupsRequestData) request);
            case CONSUMER_GROUP_HEARTBEAT -> joinAsConsumer((ConsumerGroupHeartbeatRequestData) request);
            case OFFSET_COMMIT -> commit((OffsetCommitRequestData) request, version);
            case TXN_OFFSET_COMMIT -> commit((TxnOffsetCommitRequestData) request, version);
            case OFFSET_FETCH -> fetch((OffsetFetchRequestData) request, version);
            case OFFSET_DELETE -> deleteOffsets((OffsetDeleteRequestData) request);
            case INIT_PRODUCER_ID -> initProducer((InitProducerIdRequestData) request);
            case ADD_OFFSETS_TO_TXN -> begin((AddOffsetsToTxnRequestData) request);
            case END_TXN -> end((EndTxnRequestData) request);
            case LIST_OFFSETS -> uniformResponse(request, version, Errors.NONE);
            default -> throw new IllegalArgumentException("the model does not know " + request);
        };
    }

    /** The response that has this error for all that the request names. */
    public static ApiMessage uniformResponse(ApiMessage request, short version, Errors error) {
        if (request instanceof OffsetCommitRequestData commit) {
            return OffsetCommitRequest.getErrorResponse(commit, error);
        }
        if (request instanceof ListOffsetsRequestData list) {
            return new ListOffsetsResponseData()
                    .setTopics(list.topics().stream()
                            .map(topic -> new ListOffsetsTopicResponse()
                                    .setName(topic.name())
                                    .setPartitions(
                                            List.of(new ListOffsetsPartitionResponse().setErrorCode(error.code()))))
                            .toList());
        }
        if (request instanceof TxnOffsetCommitRequestData commit) {
            return TxnOffsetCommitRequest.getErrorResponse(commit, error);
        }
        // The copy has lists that may be changed, as a decoded response has.
        return (ApiMessage) parsed(request, version)
                .getErrorResponse(0, error.exception())
                .data()
                .duplicate();
    }

    private static AbstractRequest parsed(ApiMessage request, short version) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        return AbstractRequest.parseRequest(api, version, MessageUtil.toByteBufferAccessor(request, version)).request;
    }

    /** Another broker becomes the coordinator, or this one restarts. */
    public void reload() {
        groups.values().forEach(ClassicGroupModel::reload);
    }

    /** As the newest version of DescribeGroups has it. */
    public DescribedGroup describe(String groupId) {
        String absence = consumerGroups.contains(groupId) ? " is not a classic group." : " not found.";
        return group(groupId)
                .map(ClassicGroupModel::describe)
                .orElseGet(() -> new DescribedGroup()
                        .setGroupId(groupId)
                        .setGroupState(GroupState.DEAD.toString())
                        .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                        .setErrorMessage("Group " + groupId + absence));
    }

    public int generation(String groupId) {
        return group(groupId).map(ClassicGroupModel::generation).orElse(0);
    }

    public boolean hasOpenTransaction(String groupId) {
        return !offsets.unstable(groupId).isEmpty();
    }

    public Optional<Committed> committed(String groupId, TopicPartition partition) {
        return Optional.ofNullable(offsets.offsetsOf(groupId).get(partition));
    }

    // ---- groups

    private Optional<ClassicGroupModel> group(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    private ClassicGroupModel create(String groupId) {
        return groups.computeIfAbsent(
                groupId,
                id -> new ClassicGroupModel(id, timers, settings.initialDelayMillis(), () -> "member-" + ++lastMember));
    }

    private boolean isEmpty(String groupId) {
        return !consumerGroups.contains(groupId)
                && group(groupId).map(ClassicGroupModel::isEmpty).orElse(true);
    }

    private ApiMessage findCoordinator(FindCoordinatorRequestData request) {
        Node self = settings.address();
        if (request.coordinatorKeys().isEmpty()) {
            return FindCoordinatorResponse.prepareOldResponse(Errors.NONE, self).data();
        }
        return new FindCoordinatorResponseData()
                .setCoordinators(request.coordinatorKeys().stream()
                        .map(key -> FindCoordinatorResponse.prepareCoordinatorResponse(Errors.NONE, key, self))
                        .toList());
    }

    private void join(JoinGroupRequestData join, short version, Consumer<JoinGroupResponseData> respond) {
        if (join.sessionTimeoutMs() < MIN_SESSION_MILLIS || join.sessionTimeoutMs() > MAX_SESSION_MILLIS) {
            respond.accept(ClassicGroupModel.refusal(join.memberId(), Errors.INVALID_SESSION_TIMEOUT));
        } else if (consumerGroups.contains(join.groupId())) {
            respond.accept(ClassicGroupModel.refusal(join.memberId(), Errors.INCONSISTENT_GROUP_PROTOCOL));
        } else if (!join.memberId().isEmpty() && !groups.containsKey(join.groupId())) {
            respond.accept(ClassicGroupModel.refusal(join.memberId(), Errors.UNKNOWN_MEMBER_ID));
        } else {
            create(join.groupId()).join(join, version, respond);
        }
    }

    private ApiMessage heartbeat(HeartbeatRequestData request) {
        Errors error = group(request.groupId())
                .map(group -> group.heartbeat(request.memberId(), request.groupInstanceId(), request.generationId()))
                .orElse(Errors.UNKNOWN_MEMBER_ID);
        return new HeartbeatResponseData().setErrorCode(error.code());
    }

    private ApiMessage leave(LeaveGroupRequestData request) {
        return group(request.groupId())
                .map(group -> new LeaveGroupResponseData().setMembers(group.leave(request.members())))
                .orElseGet(() -> new LeaveGroupResponseData().setErrorCode(Errors.UNKNOWN_MEMBER_ID.code()));
    }

    private ApiMessage describe(DescribeGroupsRequestData request, short version) {
        return new DescribeGroupsResponseData()
                .setGroups(request.groups().stream()
                        .map(this::describe)
                        .map(group -> version < 6
                                ? group.setErrorCode(Errors.NONE.code()).setErrorMessage(null)
                                : group)
                        .toList());
    }

    private ApiMessage delete(DeleteGroupsRequestData request) {
        DeleteGroupsResponseData response = new DeleteGroupsResponseData();
        for (String groupId : request.groupsNames()) {
            Errors error = Errors.NON_EMPTY_GROUP;
            if (isEmpty(groupId)) {
                offsets.offsetsOf(groupId).clear();
                error = groups.remove(groupId) == null ? Errors.GROUP_ID_NOT_FOUND : Errors.NONE;
            }
            response.results()
                    .add(new DeletableGroupResult().setGroupId(groupId).setErrorCode(error.code()));
        }
        return response;
    }

    /** The member gets no partitions, and the group never becomes empty again. */
    private ApiMessage joinAsConsumer(ConsumerGroupHeartbeatRequestData request) {
        if (!isEmpty(request.groupId()) && !consumerGroups.contains(request.groupId())) {
            return new ConsumerGroupHeartbeatResponseData().setErrorCode(Errors.GROUP_ID_NOT_FOUND.code());
        }
        groups.remove(request.groupId());
        consumerGroups.add(request.groupId());
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(request.memberId())
                .setMemberEpoch(1);
    }

    // ---- offsets

    private Errors validateCommit(
            String groupId, String memberId, @Nullable String instanceId, int generation, boolean transactional) {
        Errors error = (generation < 0 ? Optional.of(create(groupId)) : group(groupId))
                .map(group -> group.validateCommit(memberId, instanceId, generation, transactional))
                .orElse(Errors.ILLEGAL_GENERATION);
        boolean overlooked =
                !settings.fences() && error == Errors.UNKNOWN_MEMBER_ID && generation == generation(groupId);
        return overlooked ? Errors.NONE : error;
    }

    private ApiMessage commit(OffsetCommitRequestData request, short version) {
        Errors error = validateCommit(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                request.generationIdOrMemberEpoch(),
                false);
        if (error == Errors.NONE) {
            request.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> offsets.commit(new Committed(
                                    request.groupId(),
                                    new TopicPartition(topic.name(), each.partitionIndex()),
                                    each.committedOffset(),
                                    each.committedMetadata(),
                                    request.memberId()))));
        }
        return uniformResponse(request, version, error);
    }

    private ApiMessage commit(TxnOffsetCommitRequestData request, short version) {
        Errors error = offsets.validateOpen(request.transactionalId(), request.producerEpoch());
        if (error == Errors.NONE) {
            error = validateCommit(
                    request.groupId(),
                    request.memberId(),
                    request.groupInstanceId(),
                    request.generationIdOrMemberEpoch(),
                    true);
        }
        if (error == Errors.NONE) {
            request.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> offsets.add(
                                    request.transactionalId(),
                                    new Committed(
                                            request.groupId(),
                                            new TopicPartition(topic.name(), each.partitionIndex()),
                                            each.committedOffset(),
                                            each.committedMetadata(),
                                            request.memberId()))));
        }
        return uniformResponse(request, version, error);
    }

    private ApiMessage fetch(OffsetFetchRequestData request, short version) {
        List<OffsetFetchResponseGroup> found = ((OffsetFetchRequest) parsed(request, version))
                .groups().stream()
                        .map(group -> fetch(group, request.requireStable()))
                        .toList();
        return new OffsetFetchResponse.Builder(found).build(version).data();
    }

    private OffsetFetchResponseGroup fetch(OffsetFetchRequestGroup group, boolean requireStable) {
        List<TopicPartition> partitions = group.topics() == null
                ? List.copyOf(offsets.offsetsOf(group.groupId()).keySet())
                : group.topics().stream()
                        .flatMap(topic ->
                                topic.partitionIndexes().stream().map(index -> new TopicPartition(topic.name(), index)))
                        .toList();
        Set<TopicPartition> unstable = requireStable ? offsets.unstable(group.groupId()) : Set.of();
        Map<String, OffsetFetchResponseTopics> topics = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            OffsetFetchResponsePartitions result = new OffsetFetchResponsePartitions()
                    .setPartitionIndex(partition.partition())
                    .setCommittedOffset(-1);
            if (unstable.contains(partition)) {
                result.setErrorCode(Errors.UNSTABLE_OFFSET_COMMIT.code());
            } else {
                committed(group.groupId(), partition)
                        .ifPresent(found ->
                                result.setCommittedOffset(found.offset()).setMetadata(found.metadata()));
            }
            topics.computeIfAbsent(partition.topic(), name -> new OffsetFetchResponseTopics().setName(name))
                    .partitions()
                    .add(result);
        }
        return new OffsetFetchResponseGroup().setGroupId(group.groupId()).setTopics(new ArrayList<>(topics.values()));
    }

    private ApiMessage deleteOffsets(OffsetDeleteRequestData request) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            boolean isKept = keepsOffsets(request.groupId(), topic.name());
            Errors error = isKept ? Errors.GROUP_SUBSCRIBED_TO_TOPIC : Errors.NONE;
            OffsetDeleteResponseTopic result = new OffsetDeleteResponseTopic().setName(topic.name());
            for (OffsetDeleteRequestPartition each : topic.partitions()) {
                if (!isKept) {
                    offsets.offsetsOf(request.groupId())
                            .remove(new TopicPartition(topic.name(), each.partitionIndex()));
                }
                result.partitions()
                        .add(new OffsetDeleteResponsePartition()
                                .setPartitionIndex(each.partitionIndex())
                                .setErrorCode(error.code()));
            }
            response.topics().add(result);
        }
        return response;
    }

    /** Whether the group's members keep the topic's offsets from expiring, and from being deleted. */
    public boolean keepsOffsets(String groupId, String topic) {
        return consumerGroups.contains(groupId)
                || group(groupId).filter(group -> group.isSubscribedTo(topic)).isPresent();
    }

    // ---- transactions

    private ApiMessage initProducer(InitProducerIdRequestData request) {
        return new InitProducerIdResponseData()
                .setProducerId(1)
                .setProducerEpoch(offsets.initProducer(request.transactionalId()));
    }

    private ApiMessage begin(AddOffsetsToTxnRequestData request) {
        return new AddOffsetsToTxnResponseData()
                .setErrorCode(offsets.begin(request.transactionalId(), request.producerEpoch())
                        .code());
    }

    private ApiMessage end(EndTxnRequestData request) {
        return new EndTxnResponseData()
                .setErrorCode(offsets.end(request.transactionalId(), request.producerEpoch(), request.committed())
                        .code());
    }
}
