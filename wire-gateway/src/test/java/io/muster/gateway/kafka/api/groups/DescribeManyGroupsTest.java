package io.muster.gateway.kafka.api.groups;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.MalformedRequestException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a describe of many groups costs the broker and the coordinator. A group's id says what each of them knows of it. */
class DescribeManyGroupsTest {
    private final Shard coordinator = new Shard();
    private final Broker broker = new Broker(coordinator);

    /** Each batch of 250 takes a permission check, and a look-up of the groups that it has not shown. Groups that are not found take one more request together. */
    @ParameterizedTest
    @CsvSource({
        "empty-claimed, 40",
        "empty-unused, 40",
        "classic, 41",
        "leaderless-classic, 41",
        "empty, 80",
        "absent, 81",
        "leaderless, 120"
    })
    void manyGroups_costAFewBrokerRequestsPerBatch(String kind, int requests) throws MalformedRequestException {
        // When
        List<String> answers = describe(many(kind));

        // Then
        assertThat(answers).hasSize(10_000);
        assertThat(broker.requests).isEqualTo(requests);
    }

    @Test
    void manyGroups_keepFewCommandsAtTheCoordinator() throws MalformedRequestException {
        // When
        describe(many("empty"));

        // Then
        assertThat(coordinator.maxPending).isEqualTo(250);
    }

    @Test
    void groupsOfOneBatch_eachGetTheirOwnAnswer() throws MalformedRequestException {
        assertThat(describe(List.of(
                        "empty",
                        "empty-classic",
                        "empty-modern",
                        "empty-claimed",
                        "empty-unused",
                        "absent",
                        "classic",
                        "denied",
                        "leaderless",
                        "leaderless-classic",
                        "empty")))
                .containsExactly(
                        "denied GROUP_AUTHORIZATION_FAILED null",
                        "empty NONE null",
                        "empty-classic GROUP_ID_NOT_FOUND Group empty-classic is not a consumer group.",
                        "empty-modern GROUP_ID_NOT_FOUND Group empty-modern is not a consumer group.",
                        "empty-claimed NONE null",
                        "empty-unused NONE null",
                        "absent GROUP_ID_NOT_FOUND Not found.",
                        "classic GROUP_ID_NOT_FOUND Group classic is not a consumer group.",
                        "leaderless COORDINATOR_NOT_AVAILABLE No leader.",
                        "leaderless-classic GROUP_ID_NOT_FOUND Group leaderless-classic is not a consumer group.",
                        "empty NONE null");
    }

    @Test
    void lookup_thatFails_leavesTheCoordinatorsAnswers() throws MalformedRequestException {
        // Given
        broker.failsLookups = true;

        // Then
        assertThat(describe(List.of("empty-modern", "modern")))
                .containsExactly("empty-modern NONE null", "modern GROUP_ID_NOT_FOUND Not found.");
    }

    @Test
    void brokerWithoutVersion6_isAskedOncePerBatch() throws MalformedRequestException {
        // Given
        broker.describeVersion = 5;

        // When
        describe(many("empty"));

        // Then
        assertThat(broker.requests).isEqualTo(40);
    }

    private static List<String> many(String kind) {
        return IntStream.range(0, 10_000).mapToObj(i -> kind + "-" + i).toList();
    }

    private List<String> describe(List<String> groupIds) throws MalformedRequestException {
        var request = new ConsumerGroupDescribeRequestData().setGroupIds(groupIds);
        Route route = new ConsumerGroupDescribeApi(coordinator)
                .route(OpenSession.request(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1, request), broker);
        while (!coordinator.pending.isEmpty()) {
            coordinator.pending.remove().run();
        }
        CompletableFuture<ApiMessage> answer = ((Route.Answer) route).message();
        assertThat(answer).isCompleted();
        return ((ConsumerGroupDescribeResponseData) answer.join())
                .groups().stream()
                        .map(group ->
                                group.groupId() + " " + Errors.forCode(group.errorCode()) + " " + group.errorMessage())
                        .toList();
    }

    private static final class Shard extends GroupOwner {
        private final Queue<Runnable> pending = new ArrayDeque<>();
        private int maxPending;

        @Override
        public boolean hasLeader(String groupId) {
            return !groupId.startsWith("leaderless");
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            CompletableFuture<Response> response = new CompletableFuture<>();
            pending.add(() -> response.complete(responseFor(((GroupCommand.Describe) command).groupId())));
            maxPending = Math.max(maxPending, pending.size());
            return response;
        }

        private Response responseFor(String groupId) {
            if (groupId.startsWith("empty")) {
                return new GroupDescription.Consumer(
                        groupId, GroupState.EMPTY, 1, 1, "uniform", List.of(), new TreeMap<>());
            }
            return hasLeader(groupId)
                    ? new Response.Refused(GroupError.GROUP_ID_NOT_FOUND, "Not found.")
                    : new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "No leader.");
        }
    }

    private static final class Broker extends OpenSession {
        private int requests;
        private boolean failsLookups;
        private short describeVersion = 6;

        Broker(Shard coordinator) {
            super(coordinator);
        }

        @Override
        public short maxVersion(ApiKeys api) {
            return api == ApiKeys.DESCRIBE_GROUPS ? describeVersion : super.maxVersion(api);
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
            requests++;
            if (!(request instanceof DescribeGroupsRequestData asked)) {
                return completedFuture(new ConsumerGroupDescribeResponseData());
            }
            if (failsLookups && !asked.includeAuthorizedOperations()) {
                return CompletableFuture.failedFuture(new IOException("no answer"));
            }
            List<DescribedGroup> groups = new ArrayList<>(
                    asked.groups().stream().map(id -> group(id, version)).toList());
            Collections.reverse(groups); // a broker does not keep the order of the request
            return completedFuture(new DescribeGroupsResponseData().setGroups(groups));
        }

        private static DescribedGroup group(String groupId, short version) {
            DescribedGroup group = new DescribedGroup().setGroupId(groupId);
            if (groupId.equals("denied")) {
                return group.setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code());
            }
            if (groupId.contains("modern") && version >= 6) {
                return group.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                        .setErrorMessage("Group " + groupId + " is not a classic group.");
            }
            if (groupId.contains("claimed")) {
                return group.setGroupState("Stable")
                        .setMembers(List.of(new DescribedGroupMember().setGroupInstanceId("muster-blue")));
            }
            if (groupId.contains("unused")) {
                return group.setGroupState("Empty");
            }
            return groupId.contains("classic")
                    ? group.setGroupState("Stable").setMembers(List.of(new DescribedGroupMember()))
                    : group.setGroupState("Dead");
        }
    }
}
