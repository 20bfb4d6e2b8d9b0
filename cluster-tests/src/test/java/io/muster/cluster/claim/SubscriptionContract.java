package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.ClaimSubscription.Coverage;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.testing.SideBySide.Scene;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The part of {@link ClaimContract} about the offsets that a claim keeps. A broker lets those expire that it lets a client delete. */
interface SubscriptionContract {
    /** The claims of a cluster named blue. */
    Claims blue();

    /** A new connection to the broker. */
    RawKafka connection();

    @Scene
    default void subscription_keepsAllOffsets_untilItDropsTheirTopic() throws InterruptedException {
        String group = "subscribed";
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);
            assertThat(offsets.commitWithoutMember(group, 1)).isEqualTo(Errors.NONE);

            // The first join names the topic, and so do a fence and a subscription to another one.
            ClaimIdentity claim = blue().take(group);
            assertKept(broker, group);
            claim = subscribed(group, blue().fence(group, claim), Coverage.WIDER, false, "other");
            assertKept(broker, group);

            // Dropping it takes one generation, once.
            ClaimIdentity dropped = subscribed(group, claim, Coverage.EXACT, true, "other");
            claim = subscribed(group, dropped, Coverage.EXACT, true, "other");
            assertThat(claim.generation()).isEqualTo(dropped.generation());
            assertThat(offsets.delete(group)).isEqualTo(Errors.NONE);

            // A topic is added before it has offsets.
            subscribed(group, claim, Coverage.EXACT, false, "other", Offsets.TOPIC);
            assertKept(broker, group);
        }
    }

    @Scene
    default void subscription_ofALateReplacement_isNotTakenForTheOneInForce() throws InterruptedException {
        // Given
        String group = "late-subscription";
        try (RawKafka broker = connection()) {
            ClaimIdentity wide = subscribed(group, blue().take(group), Coverage.EXACT, true, Offsets.TOPIC);
            byte[] metadata = ClassicMember.metadataIn(broker, group);
            ClaimIdentity narrow = subscribed(group, wide, Coverage.EXACT, true, "other");

            // When
            ClassicMember.joinAsClaim(broker, group, "muster-blue", metadata);

            // Then
            ClaimIdentity replaced = subscribed(group, narrow, Coverage.PARTIAL, false, Offsets.TOPIC);
            subscribed(group, replaced, Coverage.EXACT, false, Offsets.TOPIC);
            assertKept(broker, group);
        }
    }

    @Test
    default void subscription_toTooManyTopics_keepsAllOffsets() throws InterruptedException {
        String group = "many-topics";
        try (RawKafka broker = connection()) {
            ClaimIdentity claim = subscribed(group, blue().take(group), Coverage.EXACT, true, longNames(1_000));
            assertThat(new Offsets(broker).delete(group)).isEqualTo(Errors.NONE);

            subscribed(group, claim, Coverage.EXACT, true, longNames(2_000));

            assertKept(broker, group);
        }
    }

    @Scene
    default void subscription_inTheFormOfEarlyReleases_staysValid() throws InterruptedException {
        String group = "early-form";
        try (RawKafka broker = connection()) {
            ClaimIdentity claim = blue().take(group, ClaimSubscription.ALL);
            assertThat(ClassicMember.metadataIn(broker, group))
                    .containsExactly(0, 0, 0, 0, 0, 2, 0, 4, 'b', 'l', 'u', 'e');

            // The claim stays valid, and keeps its form until it drops topics.
            claim = subscribed(group, claim, Coverage.WIDER, false, "other");
            assertKept(broker, group);
            subscribed(group, claim, Coverage.EXACT, true, "other");
            assertThat(new Offsets(broker).delete(group)).isEqualTo(Errors.NONE);
        }
    }

    @Scene
    default void migration_keepsAllOffsets_underTheClaimAndThePlaceholder() throws InterruptedException {
        String group = "migrating-offsets";
        try (RawKafka broker = connection()) {
            ClaimIdentity classic = ClassicMember.enter(broker, group, "one", "range");
            assertThat(new Offsets(broker).commit(group, classic, 1)).isEqualTo(Errors.NONE);

            BrokerOperation upgrade = new BrokerOperation.TakeOver(
                    Claims.SESSION_MILLIS, List.of(new GroupCommand.MemberKey("", "one")), ClassicMember.PROTOCOLS);
            ClaimIdentity claim =
                    ((BrokerOutcome.Joined) blue().run(group, upgrade).outcome()).identity();
            assertKept(broker, group);

            BrokerOperation downgrade =
                    new BrokerOperation.Leave(claim, new ClassicMembers(1, ClassicMember.PROTOCOLS));
            assertThat(blue().run(group, downgrade).outcome()).isInstanceOf(BrokerOutcome.Left.class);
            assertKept(broker, group);
        }
    }

    private ClaimIdentity subscribed(
            String groupId, ClaimIdentity replaced, Coverage expected, boolean dropsOthers, String... topics)
            throws InterruptedException {
        BrokerOutcome.Fenced fenced = blue().subscribe(groupId, replaced, dropsOthers, topics);
        assertThat(fenced.continues(replaced))
                .as("%s after %s", fenced, replaced)
                .isTrue();
        assertThat(fenced.coverage()).isEqualTo(expected);
        return fenced.identity();
    }

    private static String[] longNames(int count) {
        return IntStream.range(0, count).mapToObj(i -> "x".repeat(240) + i).toArray(String[]::new);
    }

    private static void assertKept(RawKafka broker, String groupId) {
        assertThat(new Offsets(broker).delete(groupId)).isEqualTo(Errors.GROUP_SUBSCRIBED_TO_TOPIC);
    }
}
