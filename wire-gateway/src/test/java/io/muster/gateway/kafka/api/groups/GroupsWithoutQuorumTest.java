package io.muster.gateway.kafka.api.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.kafka.api.heartbeat.FixedAnswer;
import io.muster.gateway.message.MalformedRequestException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's admin client asks for a consumer group first, and for a classic one only after GROUP_ID_NOT_FOUND. */
class GroupsWithoutQuorumTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a classic group, other, Stable, , GROUP_ID_NOT_FOUND",
        "an empty classic group, other, Empty, , GROUP_ID_NOT_FOUND",
        "a claim that the gateway does not know yet, other, Stable, muster-blue, COORDINATOR_NOT_AVAILABLE",
        "a group that Muster may not have claimed yet, other, Dead, , COORDINATOR_NOT_AVAILABLE",
        "an empty group of Muster's, g, Empty, , COORDINATOR_NOT_AVAILABLE"
    })
    void describe_sendsTheClientOnOnlyForAGroupOfTheBrokers(
            String what, String groupId, String state, @Nullable String instanceId, Errors expected)
            throws MalformedRequestException {
        // Given
        FixedAnswer coordinator =
                new FixedAnswer(new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "The shard has no leader."));
        DescribedGroup onBroker = new DescribedGroup()
                .setGroupId(groupId)
                .setGroupState(state)
                .setMembers(List.of(new DescribedGroupMember().setGroupInstanceId(instanceId)));
        OpenSession session = new OpenSession(coordinator) {
            @Override
            public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
                return CompletableFuture.completedFuture(
                        api == ApiKeys.DESCRIBE_GROUPS
                                ? new DescribeGroupsResponseData().setGroups(List.of(onBroker))
                                : new ConsumerGroupDescribeResponseData());
            }
        };
        Api api = new ConsumerGroupDescribeApi(coordinator);
        ApiMessage request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(groupId));

        // When
        Route route = api.route(OpenSession.request(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1, request), session);

        // Then
        var answer = (ConsumerGroupDescribeResponseData)
                ((Route.Answer) route).message().join();
        assertThat(Errors.forCode(answer.groups().get(0).errorCode())).as(what).isEqualTo(expected);
    }
}
