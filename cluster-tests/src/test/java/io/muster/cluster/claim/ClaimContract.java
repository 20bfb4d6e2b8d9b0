package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.gateway.check.BrokerCheck;
import io.muster.gateway.check.BrokerReport;
import io.muster.gateway.check.CannotCheckException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.testing.SideBySide;
import io.muster.testing.SideBySide.Scene;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** What a broker must do for Muster to own groups on it: the checks of {@code muster check-broker}, and what needs a broker of our own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClaimContract
        implements MigrationContract, AssignmentContract, SubscriptionContract, EarlyCommitContract {
    /** The broker under test. */
    record Broker(String bootstrap, int port, Closeable process, Restart restart) {}

    /** Kills the broker, and starts it again. */
    interface Restart {
        void run() throws IOException;
    }

    private final KafkaVersion version;
    private Broker brokers;
    private Claims blue;

    @SuppressWarnings("NullAway.Init")
    ClaimContract(KafkaVersion version) {
        this.version = version;
    }

    Broker start() throws IOException {
        KafkaBrokers kafka = KafkaBrokers.start(version, 1, Map.of("group.initial.rebalance.delay.ms", "1000"));
        return new Broker(kafka.bootstrap(), kafka.port(0), kafka::close, () -> {
            kafka.kill(0);
            kafka.restart(0);
        });
    }

    @BeforeAll
    void startBroker() throws IOException {
        brokers = start();
        blue = new Claims(brokers.bootstrap(), "blue");
        try (RawKafka broker = connection()) {
            new Offsets(broker).createTopic();
        }
    }

    @BeforeEach
    void awaitCoordinator() {
        blue.take("warm-up");
    }

    @AfterAll
    void stopBroker() throws IOException {
        blue.close();
        brokers.process().close();
    }

    /** Each join waits for the initial rebalance delay. Tests that depend on that time, or that burden the broker, run alone. */
    @TestFactory
    Stream<DynamicTest> scenes() {
        return SideBySide.scenesOf(this);
    }

    @Scene
    void checksOfCheckBroker_allHold() throws CannotCheckException {
        UpstreamConfig config = new UpstreamConfig(List.of(brokers.bootstrap()), "blue", Map.of());

        BrokerReport report = new BrokerCheck(config, BrokerCheck.DEFAULT_PREFIX).run(() -> false);

        assertThat(report.findings())
                .isNotEmpty()
                .allSatisfy(finding ->
                        assertThat(finding.verdict()).as("%s", finding).isEqualTo(BrokerReport.Verdict.OK));
    }

    @Test
    void firstJoin_isReportedLockedBeforeItIsAnswered() throws InterruptedException {
        // When
        Claims.Ended join = blue.run("locked", new BrokerOperation.Join(Claims.SESSION_MILLIS));

        // Then
        assertThat(join.outcome()).isInstanceOf(BrokerOutcome.Joined.class);
        assertThat(join.locked()).isTrue();
    }

    @Test
    void newGroups_areFoundVacant_andClaimedTogether() {
        // Given
        List<BrokerOutcome> reports = new CopyOnWriteArrayList<>();

        // When
        for (int i = 0; i < 15; i++) {
            blue.start("many-" + i, new BrokerOperation.Join(Claims.SESSION_MILLIS, true), () -> false, reports::add);
        }

        // Then
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(reports).hasSize(30));
        assertThat(reports)
                .filteredOn(new BrokerOutcome.Vacant(OffsetsDigest.EMPTY)::equals)
                .hasSize(15);
        assertThat(reports)
                .filteredOn(BrokerOutcome::isFinal)
                .allMatch(end -> end instanceof BrokerOutcome.Joined joined
                        && joined.offsets().equals(OffsetsDigest.EMPTY));
    }

    @Scene
    void digest_changesWithTheOffsets_andNotWithTheJoin() {
        // Given
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            assertThat(offsets.commitWithoutMember("digest", 1)).isEqualTo(Errors.NONE);

            // When
            List<BrokerOutcome> first = blue.describeAndJoin("digest");
            BrokerOutcome.Joined joined = (BrokerOutcome.Joined) first.get(1);
            assertThat(offsets.commit("digest", joined.identity(), 2)).isEqualTo(Errors.NONE);

            // Then
            assertThat(first.get(0)).isEqualTo(new BrokerOutcome.Vacant(joined.offsets()));
            assertThat(blue.describeAndJoin("digest"))
                    .noneMatch(BrokerOutcome.Vacant.class::isInstance)
                    .last()
                    .isInstanceOfSatisfying(
                            BrokerOutcome.Joined.class,
                            again -> assertThat(again.offsets())
                                    .isNotIn(joined.offsets(), OffsetsDigest.EMPTY, OffsetsDigest.UNKNOWN));
        }
    }

    /** This is why commits wait for the claim (ADR 5). */
    @Scene
    void commitWithoutMember_isNotFencedForGood() throws InterruptedException {
        // Given
        ClaimIdentity identity = blue.take("no-member");
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            Offsets.Transaction transaction = offsets.begin("no-member", "no-member");
            assertThat(offsets.commit(transaction, "no-member", new ClaimIdentity("", -1), 1, 3))
                    .isEqualTo(Errors.NONE);
            offsets.end(transaction);
            assertThat(offsets.commitWithoutMember("no-member", 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.commit("no-member", identity, 9)).isEqualTo(Errors.NONE);

            // When
            blue.leave("no-member", identity);

            // Then
            assertThat(offsets.commit("no-member", identity, 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.commitWithoutMember("no-member", 2)).isEqualTo(Errors.NONE);
            assertThat(offsets.fetch("no-member")).isEqualTo(2);
        }
    }

    @Scene
    void sessionTimeout_thatIsTooLong_isShortened() throws InterruptedException {
        // When
        BrokerOutcome outcome =
                blue.run("ladder", new BrokerOperation.Join(3_600_000)).outcome();

        // Then
        assertThat(((BrokerOutcome.Joined) outcome).sessionTimeoutMillis()).isEqualTo(1_800_000);
    }

    @Scene
    void claimedGroup_refusesAClusterOfAnotherName() throws InterruptedException {
        // Given
        blue.take("others");

        // Then
        try (Claims red = new Claims(brokers.bootstrap(), "red")) {
            assertThat(red.run("others", new BrokerOperation.Join(Claims.SESSION_MILLIS))
                            .outcome())
                    .isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
        }
    }

    @Scene
    void claim_ofAGroupWhereAClassicMemberLives_isRefused() throws InterruptedException {
        // Given
        try (RawKafka broker = connection()) {
            ClassicMember.enter(broker, "classic", "one", "range");

            // When
            BrokerOutcome outcome = blue.run("classic", new BrokerOperation.Join(Claims.SESSION_MILLIS))
                    .outcome();

            // Then
            assertThat(outcome).isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
            assertThat(blue.describeAndJoin("classic"))
                    .singleElement()
                    .isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
            if (version == KafkaVersion.V4_4) {
                assertThat(consumerHeartbeat(broker, "modern")).isEqualTo(Errors.NONE);
                assertThat(blue.describeAndJoin("modern"))
                        .singleElement()
                        .isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
            }
        }
    }

    /** A wholly valid subscription would let the outsider in, because the member has no assignment yet. */
    @Scene
    void claim_keepsOutAConsumer_beforeItsFirstSync() {
        assumeThat(version).isEqualTo(KafkaVersion.V4_4);
        try (RawKafka broker = connection()) {
            ClassicMember.joinAsClaim(broker, "unsynced", "muster-blue", ClassicMember.metadataIn(broker, "warm-up"));

            assertThat(consumerHeartbeat(broker, "unsynced")).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        }
    }

    /** The generations begin again after such a client. A fence that joined, and whose report was lost, would hide the gap from the next one. */
    @Scene
    void fence_afterAClientOfTheConsumerProtocol_showsTheGapHoweverOftenItIsRepeated() throws InterruptedException {
        // Given
        assumeThat(version).isEqualTo(KafkaVersion.V4_4);
        ClaimIdentity old = blue.take("converted");
        blue.leave("converted", old);
        try (RawKafka broker = connection()) {
            assertThat(consumerHeartbeat(broker, "converted")).isEqualTo(Errors.NONE);
            ConsumerGroupHeartbeatRequestData leave = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId("converted")
                    .setMemberId("direct")
                    .setMemberEpoch(-1);
            assertThat(broker.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, leave, ConsumerGroupHeartbeatResponseData.class)
                            .errorCode())
                    .isZero();
        }
        BrokerOperation fence = new BrokerOperation.Fence(old, Claims.SESSION_MILLIS);
        blue.run("converted", fence);

        // When
        BrokerOutcome repeated = blue.run("converted", fence).outcome();

        // Then
        assertThat(repeated)
                .isInstanceOfSatisfying(
                        BrokerOutcome.Lost.class,
                        lost -> assertThat(lost.gone()).isTrue());
    }

    @Scene
    void fence_refusesOpenTransactions_inEachVersionThatAGatewaySends() throws InterruptedException {
        // Given
        ClaimIdentity old = blue.take("tx");
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            Offsets.Transaction zombie = offsets.begin("zombie", "tx");
            Offsets.Transaction successor = offsets.begin("successor", "tx");

            // When
            ClaimIdentity next = blue.fence("tx", old);

            // Then
            assertThat(offsets.commit(zombie, "tx", old, 1, 3)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.commit(zombie, "tx", old, 1, newestTransactionalCommit()))
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.commit(successor, "tx", next, 2, 3)).isEqualTo(Errors.NONE);
            assertThat(offsets.commit(successor, "tx", next, 3, newestTransactionalCommit()))
                    .isEqualTo(Errors.NONE);
            offsets.end(successor);
            assertThat(offsets.fetch("tx")).isEqualTo(3);
        }
    }

    /** Both share one restart, which takes long. */
    @Test
    void fenceAndEarlyCommit_holdThroughAKillOfTheBrokerRightAfterThem() throws InterruptedException, IOException {
        // Given
        ClaimIdentity old = blue.take("killed");
        ClaimIdentity next = blue.fence("killed", old);
        EarlyCommit early;
        try (RawKafka broker = connection()) {
            early = commitEarly(new Offsets(broker));
        }

        // When
        brokers.restart().run();

        // Then
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> assertThat(blue.heartbeat("killed", next)).isInstanceOf(BrokerOutcome.HeartbeatOk.class));
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> assertThat(offsets.commit("killed", next, 1)).isEqualTo(Errors.NONE));
            assertThat(offsets.commit("killed", old, 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.fetch("killed")).isEqualTo(1);
            assertThat(offsets.commit("killed", blue.fence("killed", next), 1)).isEqualTo(Errors.NONE);
            Offsets.Transaction zombie = offsets.begin("zombie-after-kill", "killed");
            assertThat(offsets.commit(zombie, "killed", old, 3, newestTransactionalCommit()))
                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            offsets.end(zombie);

            // The broker has forgotten the provisional member, unless the join ended before the kill.
            assertThat(offsets.fetch(early.groupId())).isEqualTo(7);
            Errors late = offsets.commit(early.groupId(), early.identity(), 2);
            assertThat(late).isIn(Errors.UNKNOWN_MEMBER_ID, Errors.ILLEGAL_GENERATION);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(blue.assign(early.groupId(), early.identity(), 1).continues(early.identity()))
                        .as("nobody else has joined, also for a fence that is repeated")
                        .isTrue();
            }
        }
    }

    @Scene
    void fence_doesNotWaitForAPendingForeignMember() throws InterruptedException {
        // Given
        ClaimIdentity old = blue.take("pending");
        try (RawKafka broker = connection()) {
            assertThat(ClassicMember.askForId(broker, "pending", "muster-blue")).isEqualTo(Errors.MEMBER_ID_REQUIRED);

            // When
            ClaimIdentity next = blue.fence("pending", old);

            // Then it has not waited: the member is pending for five minutes, and a fence fails after one
            Offsets offsets = new Offsets(broker);
            assertThat(offsets.commit("pending", old, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(offsets.commit("pending", next, 2)).isEqualTo(Errors.NONE);
        }
    }

    @Scene
    void claim_ofAClusterOfTheSameName_isTakenOverOnPurpose() throws InterruptedException {
        // Given
        try (Claims first = green("first");
                Claims clone =
                        new Claims(brokers.bootstrap(), "green", new ClaimMarks("clone", List.of("clone"), true))) {
            ClaimIdentity identity = first.take("taken-over");

            // When
            clone.take("taken-over");

            // Then it happens once: the first one does not take it back
            assertThat(first.heartbeat("taken-over", identity)).isInstanceOf(BrokerOutcome.Lost.class);
            assertThat(first.run("taken-over", new BrokerOperation.Join(Claims.SESSION_MILLIS))
                            .outcome())
                    .isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
        }
    }

    @Scene
    void claim_ofAnEarlierLeadership_isReplaced() throws InterruptedException {
        // Given
        try (Claims earlier = green("earlier");
                Claims now = green("earlier", "now")) {
            ClaimIdentity identity = earlier.take("succeeded");

            // When
            ClaimIdentity next = now.fence("succeeded", identity);

            // Then
            assertThat(now.heartbeat("succeeded", next)).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
        }
    }

    /** A new assignment keeps the member id at first. If it stayed so, both clusters would take the member for their own. */
    @Scene
    void clone_thatChangesTheAssignment_takesTheClaimOnlyOnce() throws InterruptedException {
        // Given
        try (Claims first = green("before", "first");
                Claims clone = green("before", "clone")) {
            ClaimIdentity shared = first.take("reassigned-by-clone");

            // When
            clone.assign("reassigned-by-clone", shared, 1);

            // Then
            assertThat(first.run("reassigned-by-clone", new BrokerOperation.Fence(shared, Claims.SESSION_MILLIS))
                            .outcome())
                    .isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
        }
    }

    /** A cluster named green that claims under the last of these marks. */
    private Claims green(String... marks) {
        return new Claims(brokers.bootstrap(), "green", new ClaimMarks(marks[marks.length - 1], List.of(marks), false));
    }

    @Scene
    void leave_givesTheGroupBack() throws InterruptedException {
        // Given
        ClaimIdentity identity = blue.take("given-back");

        // When
        assertThat(blue.leave("given-back", identity)).isInstanceOf(BrokerOutcome.Left.class);

        // Then
        try (RawKafka broker = connection()) {
            assertThat(new Offsets(broker).commitWithoutMember("given-back", 5)).isEqualTo(Errors.NONE);
            assertThat(ClassicMember.askForId(broker, "given-back", "range")).isEqualTo(Errors.MEMBER_ID_REQUIRED);
        }
    }

    private int newestTransactionalCommit() {
        return switch (version) {
            case V4_4, V3_9 -> 4;
            case V3_0, V2_7 -> 3;
        };
    }

    @Override
    public Claims blue() {
        return blue;
    }

    @Override
    public RawKafka connection() {
        return new RawKafka(brokers.port()).waitAtMost(Duration.ofSeconds(60));
    }

    private static Errors consumerHeartbeat(RawKafka broker, String groupId) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId("direct")
                .setMemberEpoch(0)
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(Offsets.TOPIC))
                .setTopicPartitions(List.of());
        return Errors.forCode(
                broker.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class)
                        .errorCode());
    }
}
