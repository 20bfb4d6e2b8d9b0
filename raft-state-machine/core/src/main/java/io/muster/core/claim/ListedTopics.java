package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.state.ClaimListing.ClaimTopics;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.ClaimSubscription.Coverage;

/**
 * Decides which topics the claim subscribes to, and so whose offsets the brokers keep (ADR 3). A first join names all topics that have
 * offsets, and those of the first consumer. After that, a topic is added soon after a member subscribes to it, and removed long after the group has dropped it.
 */
final class ListedTopics {
    private ListedTopics() {}

    /** Empty if the subscription shall stay as it is, as that of an empty group does. */
    static ClaimSubscription wanted(GroupDraft draft) {
        return draft.group().typed().isEmpty()
                ? ClaimSubscription.NONE
                : ClaimSubscription.of(draft.group().typed().consumedTopics());
    }

    static boolean areOutdated(GroupDraft draft) {
        ClaimSubscription wanted = wanted(draft);
        return !wanted.isEmpty() && (!wanted.equals(known(draft).asked()) || mayDropOthers(draft, wanted));
    }

    /**
     * The members' topics must have stayed the same for {@code emptyGroupRelease}. After a restore or a lost claim the members
     * return one by one, and the first one's topics are not yet the group's.
     */
    static boolean mayDropOthers(GroupDraft draft, ClaimSubscription wanted) {
        ClaimTopics known = known(draft);
        return known.coverage() == Coverage.WIDER
                && !wanted.isEmpty()
                && wanted.equals(known.asked())
                && draft.clock().nowMillis() - known.sinceMillis()
                        >= draft.context().config().retention().emptyGroupReleaseMillis();
    }

    /** What is known once an operation has ended. */
    static ClaimTopics after(GroupDraft draft, BrokerOperation operation, BrokerOutcome outcome) {
        ClaimTopics before = known(draft);
        if (outcome instanceof BrokerOutcome.Joined joined
                && operation instanceof BrokerOperation.Join join
                && (joined.coverage() == Coverage.EXACT || joined.coverage() == Coverage.WIDER)) {
            return new ClaimTopics(
                    join.subscription(), joined.coverage(), draft.clock().nowMillis());
        }
        if (outcome instanceof BrokerOutcome.Joined || outcome instanceof BrokerOutcome.Left) {
            return ClaimTopics.NONE;
        }
        if (!(outcome instanceof BrokerOutcome.Fenced fenced && operation instanceof BrokerOperation.Fence fence)) {
            return before;
        }
        if (fenced.coverage() == Coverage.PARTIAL) {
            return ClaimTopics.NONE;
        }
        // After a fence that asked for nothing, nothing is known to be named.
        boolean isUnchanged = fence.subscription().equals(before.asked()) && fenced.continues(fence.replaced());
        return new ClaimTopics(
                fence.subscription(),
                fenced.coverage(),
                isUnchanged ? before.sinceMillis() : draft.clock().nowMillis());
    }

    private static ClaimTopics known(GroupDraft draft) {
        return ClaimDraft.of(draft).listing().topics();
    }
}
