package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.ObservedGroup.Member;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.message.EmbeddedBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassicConversionTest {
    private static final ClassicProfile PROFILE = new ClassicProfile(10_000, List.of("range", "sticky"), 3);
    private static final ClassicSubscription OWNS_ONE =
            new ClassicSubscription(PROFILE, 20_000, List.of("t"), "r", Partitions.of("t", 1));

    private final DescribedGroup group = new DescribedGroup()
            .setGroupId("g")
            .setGroupState("Stable")
            .setProtocolType("consumer")
            .setProtocolData("range");
    private final List<Member> observed = new ArrayList<>();
    private boolean conclusive = true;
    private boolean complete = true;
    private boolean adopts;
    private boolean intercepts = true;

    @Test
    void stableGroup_hasTheBrokersAssignments_andTheGatewaysGenerationAndTimeouts() {
        // Given
        listed("b").setGroupInstanceId("i").setMemberAssignment(EmbeddedBytes.assignment(0, 2));
        listed("a");
        observed.add(new Member("a", 6, OWNS_ONE, Partitions.of("t", 9), false));
        observed.add(new Member("b", 7, OWNS_ONE, null, false));
        observed.add(new Member("left", 8, OWNS_ONE, null, false));

        // Then
        ClientInfo client = new ClientInfo("app", "/10.0.0.1");
        assertThat(converted())
                .isEqualTo(new ClassicGroup(
                        7,
                        false,
                        List.of(
                                new ClassicGroup.Member("a", null, client, OWNS_ONE, Partitions.of("t", 0, 1)),
                                new ClassicGroup.Member("b", "i", client, OWNS_ONE, Partitions.of("t", 2)))));
    }

    @Test
    void stableMember_ofWhichOnlyHeartbeatsWereSeen_getsDefaults() {
        // Given
        listed("a");
        observed.add(new Member("a", 1, null, null, false));

        // Then
        assertThat(converted().members().get(0).subscription())
                .returns(new ClassicProfile(0, List.of("range"), 3), ClassicSubscription::profile)
                .returns(300_000, ClassicSubscription::rebalanceTimeoutMillis);
    }

    @Test
    void rebalancingMembers_haveWhatTheyWereLastSent_orElseWhatTheyOwned() {
        // Given
        rebalancing("synced", "joined", "new");
        observed.add(new Member("synced", 3, OWNS_ONE, Partitions.of("t", 0), false));
        observed.add(new Member("joined", 3, OWNS_ONE, null, false));
        observed.add(new Member("new", -1, subscription(PROFILE), null, false));

        // Then
        assertThat(converted().generation()).isEqualTo(3);
        assertThat(converted().members())
                .extracting(ClassicGroup.Member::assigned)
                .containsExactly(Partitions.of("t", 1), Partitions.none(), Partitions.of("t", 0));
    }

    @Test
    void rebalancingGroup_whoseMembersWereSeenInDifferentGenerations_isWaitedFor() {
        // Given
        rebalancing("a", "b");
        observed.add(new Member("a", 3, OWNS_ONE, null, false));
        observed.add(new Member("b", 2, OWNS_ONE, null, false));

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void group_inItsFirstRebalance_isWaitedFor() {
        // Given
        rebalancing("a");
        observed.add(new Member("a", -1, subscription(PROFILE), null, false));

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void rebalancingGroup_isWaitedFor_whileAGatewayIsSilent() {
        // Given
        rebalancing("a");
        observed.add(new Member("a", 3, OWNS_ONE, null, false));
        assertThat(converted().rebalancing()).isTrue();

        // When
        complete = false;

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void rebalancingMember_whoseJoinWasNotSeen_isWaitedFor() {
        // Given
        rebalancing("a");
        observed.add(new Member("a", 3, null, null, false));

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void group_inWhichASyncMayWaitForTheLeader_isWaitedFor() {
        // Given
        rebalancing("leader", "follower");
        group.setGroupState("CompletingRebalance");
        observed.add(new Member("leader", 3, OWNS_ONE, null, false));
        observed.add(new Member("follower", 3, OWNS_ONE, null, false));

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
        group.members().remove(1);
        assertThat(converted().members()).hasSize(1);
    }

    @Test
    void member_thatNoGatewayHasSeen_isNamedInTheRefusal() {
        // Given
        listed("direct");

        // Then
        assertThat(refusal()).contains("direct (client app at /10.0.0.1)");
    }

    @Test
    void member_thatAGatewayMayYetSee_isWaitedFor() {
        // Given
        listed("a");
        conclusive = false;

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void stableGroup_withBytesThatKafkaCannotConvert_isRefused() {
        // Given
        DescribedGroupMember member = listed("a");
        observed.add(new Member("a", 1, OWNS_ONE, null, false));

        // Then
        member.setMemberAssignment(EmbeddedBytes.assignment(1, 0));
        assertThat(refusal()).contains("custom assignor");
        member.setMemberAssignment(new byte[] {0});
        assertThat(refusal()).contains("malformed");
        member.setMemberAssignment(new byte[0]).setMemberMetadata(new byte[] {0});
        assertThat(refusal()).contains("malformed");
    }

    @Test
    void rebalancingGroup_withBytesThatKafkaCannotConvert_isRefused() {
        // Given
        rebalancing("a");

        // Then
        observed.add(new Member("a", 1, OWNS_ONE, null, true));
        assertThat(refusal()).contains("custom assignor");
        observed.set(
                0, new Member("a", 1, subscription(new ClassicProfile(10_000, List.of("range"), -1)), null, false));
        assertThat(refusal()).contains("malformed");
    }

    @Test
    void group_aboveTheMaximumSize_isRefused() {
        // Given
        rebalancing("a", "b", "c", "d");

        // Then
        assertThat(refusal()).contains("maximum size");
    }

    @Test
    void group_thatNoLogEntryHolds_isRefused() {
        // Given
        List<String> topics =
                IntStream.range(0, 30_000).mapToObj("%0249d"::formatted).toList();
        ClassicSubscription large = new ClassicSubscription(PROFILE, 20_000, topics, null, Partitions.none());
        rebalancing("a", "b");
        observed.add(new Member("a", 1, large, null, false));
        observed.add(new Member("b", 1, large, null, false));

        // Then
        assertThat(refusal()).contains("too large");
    }

    @Test
    void group_withATopicNameThatIsNotUtf8_isRefused() {
        // Given
        List<String> topics = List.of("\uFFFD".repeat(11_000));
        rebalancing("a");
        observed.add(new Member(
                "a", 1, new ClassicSubscription(PROFILE, 20_000, topics, null, Partitions.none()), null, false));

        // Then
        assertThat(refusal()).contains("STRING_BYTES");
    }

    @Test
    void group_thatIsEmptyOrCannotBeDescribed_isTriedAgain() {
        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
        listed("a");
        group.setErrorCode(Errors.COORDINATOR_LOAD_IN_PROGRESS.code());
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @Test
    void pendingMembers_areThoseWithAnIdThatTheBrokerDoesNotList() {
        // Given
        rebalancing("parked", "old");
        observed.add(new Member("old", 2, OWNS_ONE, null, false));
        observed.add(new Member("parked", -1, OWNS_ONE, null, false));
        observed.add(new Member("pending", -1, OWNS_ONE, null, false));
        observed.add(new Member("left", 2, OWNS_ONE, null, false));

        // Then
        assertThat(conversion().pendingMembers()).containsExactly(new MemberKey("pending", ""));
        intercepts = false;
        assertThat(conversion().pendingMembers()).as("at the first reading").isEmpty();
    }

    @Test
    void placeholderOfADowngrade_isWaitedFor_andNotNamedAsAMemberInTheWay() {
        // Given
        listed("p").setGroupInstanceId("muster-blue.placeholder");

        // Then
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    @ParameterizedTest
    @CsvSource({
        "range,true",
        "range cooperative-sticky,true",
        "RoundRobinAssigner,true",
        "sticky,true",
        "one-active,false",
        "range one-active,false",
        "stream,false"
    })
    void adoption_needsAssignorsThatMusterKnows(String offered, boolean isAdopted) {
        adopts = true;
        listed("a");
        observed.add(new Member(
                "a", 1, subscription(new ClassicProfile(10_000, List.of(offered.split(" ")), 3)), null, false));

        assertThat(conversion().outcome())
                .isInstanceOf(isAdopted ? BrokerOutcome.Convertible.class : BrokerOutcome.OwnedElsewhere.class);
    }

    @Test
    void adoption_takesAnEmptyGroup_butNeitherARebalancingOneNorConnectsWorkers() {
        adopts = true;
        group.setGroupState("Empty");
        assertThat(converted().members()).isEmpty();

        rebalancing("a");
        observed.add(new Member("a", 2, OWNS_ONE, null, false));
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);

        group.setGroupState("Stable").setProtocolType("connect");
        assertThat(conversion().outcome()).isInstanceOf(BrokerOutcome.Unavailable.class);
    }

    private DescribedGroupMember listed(String memberId) {
        DescribedGroupMember member = new DescribedGroupMember()
                .setMemberId(memberId)
                .setClientId("app")
                .setClientHost("/10.0.0.1")
                .setMemberMetadata(EmbeddedBytes.subscription(3, 1))
                .setMemberAssignment(EmbeddedBytes.assignment(0, 0, 1));
        group.members().add(member);
        return member;
    }

    /** A broker describes no bytes while the group rebalances. */
    private void rebalancing(String... memberIds) {
        group.setGroupState("PreparingRebalance").setProtocolData("");
        for (String memberId : memberIds) {
            listed(memberId).setMemberMetadata(new byte[0]).setMemberAssignment(new byte[0]);
        }
    }

    private static ClassicSubscription subscription(ClassicProfile profile) {
        return new ClassicSubscription(profile, 20_000, List.of("t"), null, Partitions.none());
    }

    private ClassicConversion.Result conversion() {
        BrokerOperation.AskGateways asked = new BrokerOperation.AskGateways("", intercepts);
        return MigrationSteps.convert(
                group,
                new BrokerOperation.ReadMembers(asked, new ObservedGroup(observed, conclusive, complete), 3, adopts));
    }

    private ClassicGroup converted() {
        return ((BrokerOutcome.Convertible) conversion().outcome()).group();
    }

    private String refusal() {
        BrokerOutcome.OwnedElsewhere refusal =
                (BrokerOutcome.OwnedElsewhere) conversion().outcome();
        assertThat(refusal.occupants()).isEqualTo(BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS);
        return refusal.detail();
    }
}
