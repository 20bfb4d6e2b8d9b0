package io.muster.core.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.migration.MemberSwap.Step;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.classic.ClassicMembers;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberSwapTest {
    private static final ClaimIdentity CLAIM = new ClaimIdentity("claim-1", 4);
    private static final MemberKey DYNAMIC = new MemberKey("a", "");
    private static final MemberKey STATIC = new MemberKey("", "i");
    private static final MemberKey PLACEHOLDER = new MemberKey("", "muster-blue.placeholder");
    private static final MemberKey LISTED_STATIC = new MemberKey("restarted", "i");
    private static final MemberKey LISTED_PLACEHOLDER = new MemberKey("p", PLACEHOLDER.instanceId());
    private static final MemberKey LISTED_CLAIM = new MemberKey(CLAIM.memberId(), "muster-blue");
    private static final BrokerOutcome JOINED = new BrokerOutcome.Joined(CLAIM, 1_800_000, false);
    private static final BrokerOutcome OCCUPIED =
            new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CLASSIC_CONSUMERS, "others");

    private final MemberSwap upgrade = new MemberSwap(
            new BrokerOperation.TakeOver(1_800_000, List.of(DYNAMIC, STATIC), List.of("range")), "muster-blue");
    private final MemberSwap downgrade =
            new MemberSwap(new BrokerOperation.Leave(CLAIM, new ClassicMembers(2, List.of("range"))), "muster-blue");

    @Test
    void upgrade_removesTheMembersBesideAPlaceholder_beforeTheClaimJoins() {
        upgrade.onDescribed(List.of(DYNAMIC, LISTED_STATIC));
        assertThat(upgrade.step()).isEqualTo(Step.ADD_PLACEHOLDER);

        upgrade.onPlaceholderAdded(true);
        assertThat(upgrade.step()).isEqualTo(Step.REMOVE_MEMBERS);
        assertThat(upgrade.membersToRemove()).containsExactly(DYNAMIC, STATIC);

        upgrade.onMembersRemoved();
        assertThat(upgrade.step()).isEqualTo(Step.AWAIT_PLACEHOLDER);

        upgrade.onPlaceholderJoinEnded(true);
        assertThat(upgrade.step()).isEqualTo(Step.JOIN_BESIDE_PLACEHOLDER);

        upgrade.onJoinEnded(JOINED);
        assertThat(upgrade.step()).isEqualTo(Step.DONE);
        assertThat(upgrade.outcome()).isEqualTo(JOINED);
    }

    @Test
    void upgrade_ofAnEmptyGroup_needsNoPlaceholder() {
        upgrade.onDescribed(List.of());

        assertJoinsAlone();
    }

    @Test
    void upgrade_ofAGroupThatOthersHaveEntered_keepsThePlaceholderOut() {
        upgrade.onDescribed(List.of(DYNAMIC, new MemberKey("other", ""), LISTED_PLACEHOLDER));

        assertJoinsAlone();
    }

    @Test
    void upgrade_whosePlaceholderIsRefused_goesOnWithoutIt() {
        upgrade.onDescribed(List.of(DYNAMIC));
        upgrade.onPlaceholderAdded(false);

        assertJoinsAlone();
    }

    @Test
    void upgrade_adoptsAnEarlierPlaceholder_andRemovesItIfOthersGetInFirst() {
        upgrade.onDescribed(List.of(LISTED_PLACEHOLDER));
        upgrade.onMembersRemoved();
        upgrade.onPlaceholderJoinEnded(false);
        assertThat(upgrade.step()).isEqualTo(Step.JOIN_BESIDE_PLACEHOLDER);

        upgrade.onJoinEnded(OCCUPIED);
        assertThat(upgrade.step()).isEqualTo(Step.REMOVE_PLACEHOLDER);

        upgrade.onPlaceholderRemoved();
        assertThat(upgrade.step()).isEqualTo(Step.DONE);
        assertThat(upgrade.outcome()).isEqualTo(OCCUPIED);
    }

    @Test
    void downgrade_keepsThePlaceholderForTheSuccessors_onceTheBrokerHasStoredTheLeave() {
        leaveBesideAPlaceholder(new BrokerOutcome.Left());
        assertThat(downgrade.step()).isEqualTo(Step.AWAIT_PLACEHOLDER);

        downgrade.onPlaceholderJoinEnded(true);
        assertThat(downgrade.step()).isEqualTo(Step.AWAIT_SUCCESSORS);
        assertThat(downgrade.outcome()).isEqualTo(new BrokerOutcome.Left());

        downgrade.onSuccessorsAwaited();
        assertThat(downgrade.step()).isEqualTo(Step.REMOVE_PLACEHOLDER);
    }

    @Test
    void downgrade_whoseLeaveWasNotStored_removesThePlaceholderAtOnce() {
        leaveBesideAPlaceholder(new BrokerOutcome.Left());
        downgrade.onPlaceholderJoinEnded(false);

        assertThat(downgrade.step()).isEqualTo(Step.REMOVE_PLACEHOLDER);
    }

    @Test
    void downgrade_whoseLeaveFails_removesThePlaceholderAtOnce() {
        leaveBesideAPlaceholder(new BrokerOutcome.Unavailable("away"));

        assertThat(downgrade.step()).isEqualTo(Step.REMOVE_PLACEHOLDER);
    }

    @Test
    void downgrade_withAReplacedIdentity_startsNoRebalance() {
        downgrade.onDescribed(List.of(new MemberKey("claim-2", "muster-blue")));
        assertThat(downgrade.step()).isEqualTo(Step.LEAVE);

        downgrade.onLeaveEnded(new BrokerOutcome.Left());
        assertThat(downgrade.step()).isEqualTo(Step.REMOVE_PLACEHOLDER);
    }

    @Test
    void successors_haveArrived_whenAllOrANewClaimAreListed() {
        assertThat(downgrade.haveSuccessorsArrived(List.of(LISTED_PLACEHOLDER, DYNAMIC)))
                .isFalse();
        assertThat(downgrade.haveSuccessorsArrived(List.of(LISTED_PLACEHOLDER, DYNAMIC, LISTED_STATIC)))
                .isTrue();
        assertThat(downgrade.haveSuccessorsArrived(List.of(LISTED_PLACEHOLDER, LISTED_CLAIM)))
                .isTrue();
    }

    @Test
    void answer_toAnotherStep_isADefect() {
        assertThatIllegalStateException().isThrownBy(() -> upgrade.onJoinEnded(JOINED));
    }

    private void assertJoinsAlone() {
        assertThat(upgrade.membersToRemove()).containsExactly(DYNAMIC, STATIC, PLACEHOLDER);
        upgrade.onMembersRemoved();
        assertThat(upgrade.step()).isEqualTo(Step.JOIN_ALONE);
        upgrade.onJoinEnded(OCCUPIED);
        assertThat(upgrade.step()).isEqualTo(Step.DONE);
    }

    private void leaveBesideAPlaceholder(BrokerOutcome answer) {
        downgrade.onDescribed(List.of(LISTED_CLAIM));
        downgrade.onPlaceholderAdded(true);
        assertThat(downgrade.step()).isEqualTo(Step.LEAVE);
        downgrade.onLeaveEnded(answer);
    }
}
