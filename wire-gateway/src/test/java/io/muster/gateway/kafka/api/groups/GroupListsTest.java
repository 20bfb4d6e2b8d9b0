package io.muster.gateway.kafka.api.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.runtime.query.GroupSummary;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Lists of all groups, while a shard has no leader, and for clients that may not see them. */
class GroupListsTest {
    private static final short NONE = -1;
    private static final GroupSummary APPLICATION =
            new GroupSummary("g", GroupType.STREAMS, GroupState.NOT_READY, 1, 1);

    private final Shards coordinator = new Shards();
    private final Session session = new Session(coordinator);

    @Test
    void groups_whileAShardHasNoLeader_areNotListedInPart() throws MalformedRequestException {
        // Given
        coordinator.complete = false;

        // When
        ListGroupsResponseData answer = groups(5, new ListGroupsRequestData());

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(answer.groups()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"})
    void groups_whileTheBrokerCannotListItsOwn_areNotListedInPart(Errors error) throws MalformedRequestException {
        // Given
        session.error = error;

        // When
        ListGroupsResponseData all = groups(5, new ListGroupsRequestData());
        ListGroupsResponseData classic = groups(5, new ListGroupsRequestData().setTypesFilter(List.of("classic")));

        // Then
        assertThat(all).isEqualTo(classic).isEqualTo(new ListGroupsResponseData().setErrorCode(error.code()));
    }

    @Test
    void groups_ofWhichOneCannotBePlaced_areNotListedInPart() throws MalformedRequestException {
        // Given
        coordinator.groups = List.of(APPLICATION);
        session.placing = Errors.UNKNOWN_SERVER_ERROR;

        // Then
        assertThat(groups(5, new ListGroupsRequestData()))
                .isEqualTo(new ListGroupsResponseData().setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code()));
    }

    @Test
    void claim_ofAGroupThatTheGatewayDoesNotKnowYet_isNotListed() throws MalformedRequestException {
        // Given
        coordinator.groups = List.of(new GroupSummary("theirs", GroupType.CONSUMER, GroupState.ASSIGNING, 1, 1));

        // Then
        assertThat(groups(5, new ListGroupsRequestData().setStatesFilter(List.of("Stable")))
                        .groups())
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an old tool, 4, 6, , preparingRebalance, consumer PreparingRebalance",
        "a new tool before Kafka 3, 5, 5, , not_ready, consumer NotReady",
        "a tool for Streams groups before Kafka 3, 5, 5, streams, not_ready, streams NotReady",
        "a new tool before Kafka 4, 5, 6, , not_ready, streams NotReady"
    })
    void streamsGroup_isListedAsTheToolExpects(
            String what, int version, short brokerVersions, @Nullable String type, String state, String expected)
            throws MalformedRequestException {
        // Given
        coordinator.groups = List.of(APPLICATION);
        session.maxVersion = brokerVersions;

        // When
        ListGroupsResponseData answer = groups(
                version,
                new ListGroupsRequestData()
                        .setStatesFilter(List.of(state))
                        .setTypesFilter(type == null ? List.of() : List.of(type)));

        // Then
        assertThat(answer.groups())
                .as(what)
                .filteredOn(group -> group.groupId().equals("g"))
                .extracting(group -> group.protocolType() + " " + group.groupState())
                .containsExactly(expected);
    }

    @Test
    void configResources_ofATypeThatTheBrokerCannotList_areNotListedAsNone() throws MalformedRequestException {
        // Given
        session.maxVersion = 0;
        var topics = new ListConfigResourcesRequestData().setResourceTypes(List.of(ConfigResource.Type.TOPIC.id()));

        // Then
        assertThat(answer(
                        OpenSession.allApis(coordinator, new LiveBrokers(OpenSession.brokers(1), broker -> false)),
                        (short) 1,
                        topics))
                .isEqualTo(new ListConfigResourcesResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
    }

    @Test
    void configResources_whileAShardHasNoLeader_areNotListedInPart() throws MalformedRequestException {
        // Given
        coordinator.complete = false;

        // Then
        assertThat(configResources()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void configResources_forWhomMayNotSeeThem_areNotAskedFor() throws MalformedRequestException {
        // Given
        session.error = Errors.CLUSTER_AUTHORIZATION_FAILED;

        // Then
        assertThat(configResources()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(coordinator.asked).isFalse();
    }

    @Test
    void configResources_beforeABrokerWithoutThem_needTheRightAllTheSame() throws MalformedRequestException {
        // Given
        session.maxVersion = NONE;

        // Then
        assertThat(configResources()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(coordinator.asked).isFalse();
    }

    private ListGroupsResponseData groups(int version, ListGroupsRequestData request) throws MalformedRequestException {
        VirtualBrokers brokers =
                new VirtualBrokers("gateway", 1, id -> CompletableFuture.completedFuture(null), hidden -> {});
        brokers.learn(0, "broker", 9092);
        return (ListGroupsResponseData) answer(new ListGroupsApi(coordinator, brokers), (short) version, request);
    }

    private Errors configResources() throws MalformedRequestException {
        ListConfigResourcesResponseData answer = (ListConfigResourcesResponseData) answer(
                OpenSession.allApis(coordinator, new LiveBrokers(OpenSession.brokers(1), broker -> false)),
                (short) 1,
                new ListConfigResourcesRequestData());
        return Errors.forCode(answer.errorCode());
    }

    private ApiMessage answer(Api api, short version, ApiMessage request) throws MalformedRequestException {
        Route route = api.route(OpenSession.request(ApiKeys.forId(request.apiKey()), version, request), session);
        return ((Route.Answer) route).message().join();
    }

    private static final class Shards extends GroupOwner {
        private boolean complete = true;
        private boolean asked;
        private List<GroupSummary> groups = List.of();

        @Override
        public CompletableFuture<GroupListings> listGroups() {
            asked = true;
            return CompletableFuture.completedFuture(new GroupListings(groups, complete));
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            throw new AssertionError(command);
        }
    }

    /** A broker with one group, on which the client may do nothing in particular. */
    private static final class Session extends OpenSession {
        private Errors error = Errors.NONE;
        private Errors placing = Errors.NONE;
        private short maxVersion = Short.MAX_VALUE;

        Session(Coordinator coordinator) {
            super(coordinator);
        }

        @Override
        public short maxVersion(ApiKeys api) {
            return api == ApiKeys.LIST_CONFIG_RESOURCES || api == ApiKeys.DESCRIBE_GROUPS
                    ? maxVersion
                    : api.latestVersion();
        }

        @Override
        public CompletableFuture<ApiMessage> call(ApiKeys key, short version, ApiMessage request) {
            if (key == ApiKeys.METADATA) {
                return CompletableFuture.completedFuture(
                        new MetadataResponseData().setClusterAuthorizedOperations(1 << AclOperation.DESCRIBE.code()));
            }
            if (key == ApiKeys.FIND_COORDINATOR) {
                return CompletableFuture.completedFuture(new FindCoordinatorResponseData()
                        .setCoordinators(List.of(new FindCoordinatorResponseData.Coordinator()
                                .setKey("g")
                                .setErrorCode(placing.code()))));
            }
            return CompletableFuture.completedFuture(
                    key == ApiKeys.LIST_GROUPS
                            ? new ListGroupsResponseData()
                                    .setErrorCode(error.code())
                                    .setGroups(List.of(new ListedGroup().setGroupId("theirs")))
                            : new ListConfigResourcesResponseData().setErrorCode(error.code()));
        }
    }
}
