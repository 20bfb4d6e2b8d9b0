package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.testing.SideBySide.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;

/** The part of {@link ClaimContract} in which members commit while the claim's join waits for the initial rebalance delay (ADR 5). */
interface EarlyCommitContract {
    /** The claims of a cluster named blue. */
    Claims blue();

    /** A new connection to the broker. */
    RawKafka connection();

    /** A join under whose provisional identity the broker has taken a commit. */
    record EarlyCommit(
            String groupId,
            OffsetsDigest vacantWith,
            BrokerOutcome.Joined provisional,
            CompletableFuture<BrokerOutcome> end) {
        ClaimIdentity identity() {
            return provisional.identity();
        }

        BrokerOutcome.Joined joined() {
            return (BrokerOutcome.Joined) end.join();
        }
    }

    @Scene
    default void earlyCommit_isStored_andTheEndOfTheJoinFencesItsIdentity() {
        try (RawKafka broker = connection()) {
            // When
            Offsets offsets = new Offsets(broker);
            EarlyCommit early = commitEarly(offsets);

            // Then
            assertThat(early.identity().generation()).isZero();
            assertThat(early.provisional().offsets()).isEqualTo(OffsetsDigest.EMPTY);
            assertThat(offsets.commitWithoutMember(early.groupId(), 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(early.joined().completes(early.identity())).isTrue();
            assertThat(offsets.commit(early.groupId(), early.identity(), 2)).isEqualTo(Errors.ILLEGAL_GENERATION);
            assertThat(offsets.fetch(early.groupId())).isEqualTo(7);
        }
    }

    @Scene
    default void earlyCommit_inATransaction_isStored_andTheEndOfTheJoinFencesItsIdentity() {
        try (RawKafka broker = connection()) {
            // When
            Offsets offsets = new Offsets(broker);
            List<Offsets.Transaction> open = new CopyOnWriteArrayList<>();
            EarlyCommit early = commitEarly(
                    groupId -> open.add(0, offsets.begin(groupId, groupId)),
                    (groupId, identity) -> offsets.commit(open.get(0), groupId, identity, 7, 3));

            // Then
            assertThat(early.joined().completes(early.identity())).isTrue();
            assertThat(offsets.commit(open.get(0), early.groupId(), early.identity(), 2, 3))
                    .isEqualTo(Errors.ILLEGAL_GENERATION);
            offsets.end(open.get(0));
            assertThat(offsets.fetch(early.groupId())).isEqualTo(7);
        }
    }

    @Scene
    default void earlyCommit_ofAGroupThatWasUsedBefore_findsItsGenerationAndItsOffsets() {
        try (RawKafka broker = connection()) {
            // When
            Offsets offsets = new Offsets(broker);
            EarlyCommit early = commitEarly(
                    groupId -> {
                        ClaimIdentity before = blue().take(groupId);
                        assertThat(offsets.commit(groupId, before, 5)).isEqualTo(Errors.NONE);
                        blue().start(groupId, new BrokerOperation.Leave(before), () -> false, left -> {});
                        Awaitility.await()
                                .atMost(Duration.ofMinutes(1))
                                .until(() -> offsets.commitWithoutMember(groupId, 6) == Errors.NONE);
                    },
                    (groupId, identity) -> offsets.commit(groupId, identity, 7));

            // Then
            assertThat(early.identity().generation()).isEqualTo(2);
            assertThat(early.provisional().offsets())
                    .isEqualTo(early.vacantWith())
                    .isNotIn(OffsetsDigest.EMPTY, early.joined().offsets());
        }
    }

    @Scene
    default void check_thatFindsUsers_tellsTheClaimFromAWriterWithoutAMember() throws InterruptedException {
        try (RawKafka broker = connection()) {
            // Given
            Offsets offsets = new Offsets(broker);
            String groupId = "checked-" + UUID.randomUUID();
            BrokerOperation check = new BrokerOperation.CheckExistence(0, true);
            ClaimIdentity identity = blue().take(groupId);
            assertThat(offsets.commit(groupId, identity, 5)).isEqualTo(Errors.NONE);

            // Then
            assertThat(blue().run(groupId, check).outcome())
                    .isEqualTo(new BrokerOutcome.Present(OffsetsDigest.UNKNOWN, true));
            assertThat(blue().leave(groupId, identity)).isEqualTo(new BrokerOutcome.Left());
            BrokerOutcome.Present left =
                    (BrokerOutcome.Present) blue().run(groupId, check).outcome();
            assertThat(left.listsClaim()).isFalse();
            assertThat(left.vacantWith()).isNotIn(OffsetsDigest.UNKNOWN, OffsetsDigest.EMPTY);
            assertThat(blue().run(groupId, check).outcome()).isEqualTo(left);
            assertThat(offsets.commitWithoutMember(groupId, 6)).isEqualTo(Errors.NONE);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(blue().run(groupId, check).outcome()).isNotEqualTo(left));
        }
    }

    /** A new leader's fence may come before or after the end of the join. */
    @Scene
    default void fence_ofAProvisionalIdentity_showsThatTheClaimNeverLeft() throws InterruptedException {
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            EarlyCommit after = commitEarly(offsets);
            after.end().join();
            EarlyCommit during = commitEarly(offsets);

            for (EarlyCommit early : List.of(during, after)) {
                // When
                BrokerOperation fence = new BrokerOperation.Fence(early.identity(), Claims.SESSION_MILLIS);
                BrokerOutcome.Fenced fenced = (BrokerOutcome.Fenced)
                        blue().run(early.groupId(), fence).outcome();

                // Then
                assertThat(fenced.continues(early.identity()))
                        .as("%s after %s", fenced, early)
                        .isTrue();
                assertThat(offsets.commit(early.groupId(), early.identity(), 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
                assertThat(offsets.commit(early.groupId(), fenced.identity(), 8))
                        .isEqualTo(Errors.NONE);
            }
            assertThat(during.end())
                    .as("the join that the broker never answers")
                    .succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Scene
    default void fence_ofAProvisionalIdentity_showsTheGapIfTheClaimHasLeft() throws InterruptedException {
        try (RawKafka broker = connection()) {
            // Given
            EarlyCommit early = commitEarly(new Offsets(broker));
            blue().leave(early.groupId(), ((BrokerOutcome.Joined) early.end().join()).identity());

            // When
            BrokerOutcome.Fenced fenced = blue().assign(early.groupId(), early.identity(), 1);

            // Then
            assertThat(fenced.continues(early.identity())).isFalse();
        }
    }

    /** The broker has forgotten the provisional member, and the leader that fenced first has stopped before its sync. */
    @Scene
    default void fence_afterOneThatWasCutShort_showsAGapOnlyIfTheClaimHasLeft() throws InterruptedException {
        try (RawKafka broker = connection()) {
            // Given
            ClaimIdentity forgotten = new ClaimIdentity("forgotten", 0);
            ClassicMember.joinAsClaim(broker, "unsynced", "muster-blue", new byte[] {0});
            ClaimIdentity left = blue().take("unsynced-after-a-leave");
            blue().leave("unsynced-after-a-leave", left);
            ClassicMember.joinAsClaim(broker, "unsynced-after-a-leave", "muster-blue", new byte[] {0});

            // Then, also for a fence that is repeated
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(blue().assign("unsynced", forgotten, 1).continues(forgotten))
                        .isTrue();
                assertThat(blue().assign("unsynced-after-a-leave", left, 1).continues(left))
                        .isFalse();
            }
        }
    }

    /** Commits offset 7 of a new group. */
    default EarlyCommit commitEarly(Offsets offsets) {
        return commitEarly(groupId -> {}, (groupId, identity) -> offsets.commit(groupId, identity, 7));
    }

    /** A busy machine can miss the delay, so this takes new groups until one commit is in time. */
    private EarlyCommit commitEarly(Consumer<String> prepare, BiFunction<String, ClaimIdentity, Errors> commit) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> {
                            String groupId = "early-" + UUID.randomUUID();
                            prepare.accept(groupId);
                            return joinForACommit(groupId)
                                    .filter(early -> commit.apply(groupId, early.identity()) == Errors.NONE);
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private Optional<EarlyCommit> joinForACommit(String groupId) {
        CompletableFuture<BrokerOutcome> end = new CompletableFuture<>();
        CompletableFuture<Optional<EarlyCommit>> early = new CompletableFuture<>();
        blue().start(groupId, new BrokerOperation.Join(Claims.SESSION_MILLIS, true), () -> false, outcome -> {
            if (outcome instanceof BrokerOutcome.Vacant vacant) {
                blue().start(
                                groupId,
                                new BrokerOperation.Prioritize(),
                                () -> false,
                                provisional -> early.complete(Optional.of(new EarlyCommit(
                                        groupId, vacant.offsets(), (BrokerOutcome.Joined) provisional, end))));
            } else if (outcome.isFinal()) {
                end.complete(outcome);
                early.complete(Optional.empty());
            }
        });
        return early.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
