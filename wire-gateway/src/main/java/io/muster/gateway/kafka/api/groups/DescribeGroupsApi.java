package io.muster.gateway.kafka.api.groups;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.BrokerRelease;
import io.muster.gateway.kafka.api.common.ClassicView;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.api.common.Ownership;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeGroups: the broker authorizes the client and describes its own groups. Muster's groups appear as classic ones, unless both the
 * client and the broker are of Kafka 4, which answers that they are of another type (ADR 16). Adopted groups always appear.
 */
record DescribeGroupsApi(Coordinator coordinator, HiddenMembers hidden) implements Api {
    private static final short FIRST_WITH_NOT_FOUND = BrokerRelease.DESCRIBE_GROUPS_OF_KAFKA_4;

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        List<String> groupIds = request.body(DescribeGroupsRequestData.class).groups();
        return groupIds.stream().anyMatch(this::isForCoordinator)
                ? OrderingKey.of(OrderingKey.Kind.DESCRIBE, groupIds, false)
                : OrderingKey.of(OrderingKey.Kind.READ, groupIds, true);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        DescribeGroupsRequestData asked = request.body(DescribeGroupsRequestData.class);
        short upstreamVersion =
                (short) Math.min(request.version(), session.upstream().maxVersion(ApiKeys.DESCRIBE_GROUPS));
        Merge merge = new Merge(session, request.version(), upstreamVersion);
        if (upstreamVersion == request.version() && asked.groups().stream().noneMatch(this::isForCoordinator)) {
            return Route.Forward.rewritten(merge);
        }
        DescribeGroupsRequestData limited =
                asked.duplicate().setGroups(GroupListLimits.toDescribe(request, asked.groups()));
        return Route.Answer.of(session.upstream()
                .call(ApiKeys.DESCRIBE_GROUPS, upstreamVersion, limited)
                .thenCompose(merge::review));
    }

    private boolean isForCoordinator(String groupId) {
        return Ownership.isForCoordinator(coordinator, groupId);
    }

    /** The group, whichever its type. */
    private CompletableFuture<Response> describe(String groupId) {
        return coordinator
                .submit(new GroupCommand.Describe(groupId, GroupType.CONSUMER))
                .thenCompose(response -> Answers.isNotFound(response)
                        ? coordinator.submit(new GroupCommand.Describe(groupId, GroupType.STREAMS))
                        : completedFuture(response));
    }

    private static DescribedGroup notFound(String groupId, String reason) {
        return new DescribedGroup()
                .setGroupId(groupId)
                .setGroupState(ClassicView.DEAD)
                .setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                .setErrorMessage("Group " + groupId + " " + reason + ".");
    }

    private static DescribedGroup refused(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }

    /**
     * Puts Muster's groups into one response of the broker. A group can change hands while the broker answers, and a gateway learns of that
     * later. So the coordinator also decides about every group in which the broker shows the claim or the placeholder.
     */
    private final class Merge implements Route.ResponseRewrite {
        private final ClientSession session;
        private final short version;
        private final short upstreamVersion;

        Merge(ClientSession session, short version, short upstreamVersion) {
            this.session = session;
            this.version = version;
            this.upstreamVersion = upstreamVersion;
        }

        @Override
        public boolean appliesTo(ByteBuffer[] frame) {
            return HiddenMembers.mayBeIn(frame);
        }

        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            return KafkaFrames.readResponseIfAffordable(body, ApiKeys.DESCRIBE_GROUPS, version);
        }

        @Override
        public CompletableFuture<ApiMessage> review(ApiMessage response) {
            DescribeGroupsResponseData upstream = (DescribeGroupsResponseData) response;
            Map<String, DescribedGroup> candidates = new LinkedHashMap<>();
            upstream.groups().stream()
                    .filter(this::mayBeMusters)
                    .forEach(group -> candidates.put(group.groupId(), group));
            List<String> groupIds = List.copyOf(candidates.keySet());
            return Answers.inTurns(groupIds, DescribeGroupsApi.this::describe, session.thread())
                    .thenCompose(responses -> view(responses).thenApply(view -> {
                        Map<String, DescribedGroup> own = new HashMap<>();
                        for (int i = 0; i < groupIds.size(); i++) {
                            DescribedGroup theirs = candidates.get(groupIds.get(i));
                            ofMuster(Objects.requireNonNull(theirs), responses.get(i), view)
                                    .ifPresent(group -> own.put(group.groupId(), group));
                        }
                        return (ApiMessage) upstream.setGroups(upstream.groups().stream()
                                .map(group ->
                                        own.containsKey(group.groupId()) ? own.get(group.groupId()) : ofBrokers(group))
                                .toList());
                    }))
                    .exceptionally(brokerAway -> upstream.setGroups(upstream.groups().stream()
                            .map(group -> refused(group.groupId(), Errors.COORDINATOR_NOT_AVAILABLE))
                            .toList()));
        }

        /** Any other error of the broker is kept, because it may precede the authorization. */
        private boolean mayBeMusters(DescribedGroup group) {
            Errors error = Errors.forCode(group.errorCode());
            return (error == Errors.NONE || error == Errors.GROUP_ID_NOT_FOUND)
                    && !group.groupId().isEmpty()
                    && (isForCoordinator(group.groupId()) || hidden.areIn(group, upstreamVersion));
        }

        private boolean isShown(Response response) {
            return upstreamVersion < FIRST_WITH_NOT_FOUND
                    || (response instanceof GroupDescription.Consumer group && group.asClassic());
        }

        /** Empty if all of Muster's groups are answered as groups of another type. */
        private CompletableFuture<Optional<ClassicView>> view(List<Response> responses) {
            if (responses.stream().noneMatch(this::isShown)) {
                return completedFuture(Optional.empty());
            }
            Set<String> topics = new TreeSet<>();
            for (Response response : responses) {
                if (response instanceof GroupDescription group && isShown(group)) {
                    topics.addAll(ClassicView.topics(group));
                }
            }
            return session.permissions()
                    .describable(topics)
                    .thenApply(visible -> Optional.of(new ClassicView(visible)));
        }

        /** Empty if the group is the brokers'. That includes one that is empty in Muster and has clients there. */
        private Optional<DescribedGroup> ofMuster(
                DescribedGroup theirs, Response response, Optional<ClassicView> view) {
            String groupId = theirs.groupId();
            if (!(response instanceof GroupDescription group)) {
                Errors error = Answers.errorOf(response);
                return error == Errors.GROUP_ID_NOT_FOUND ? Optional.empty() : Optional.of(refused(groupId, error));
            }
            if (group.state() == GroupState.EMPTY && hidden.areOthersIn(theirs, upstreamVersion)) {
                return Optional.empty();
            }
            return Optional.of(view.filter(classic -> isShown(group))
                    .map(classic -> classic.of(group).setAuthorizedOperations(theirs.authorizedOperations()))
                    .orElseGet(() -> notFound(groupId, "is not a classic group")));
        }

        private DescribedGroup ofBrokers(DescribedGroup group) {
            boolean saysAbsent = version >= FIRST_WITH_NOT_FOUND && upstreamVersion < FIRST_WITH_NOT_FOUND;
            boolean absent = group.errorCode() == Errors.NONE.code()
                    && group.groupState().equals(ClassicView.DEAD);
            return saysAbsent && absent
                    ? notFound(group.groupId(), "not found")
                    : hidden.removeFrom(group, upstreamVersion);
        }
    }
}
