package io.muster.core.migration;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.value.claim.MusterMembers;
import io.muster.core.value.classic.ClassicMembers;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps in which the claim and the classic members change places at the broker, beside a placeholder that
 * keeps the group from being empty (ADR 15). A gateway performs each {@link Step} and reports the broker's answer.
 *
 * <pre>
 * both       DESCRIBE [> ADD_PLACEHOLDER] > ...
 * upgrade    ... REMOVE_MEMBERS > AWAIT_PLACEHOLDER > JOIN_BESIDE_PLACEHOLDER [> REMOVE_PLACEHOLDER] > DONE
 *            ... REMOVE_MEMBERS > JOIN_ALONE > DONE                                    (without a placeholder)
 * downgrade  ... LEAVE [> AWAIT_PLACEHOLDER [> AWAIT_SUCCESSORS]] > REMOVE_PLACEHOLDER > DONE
 * </pre>
 *
 * Nothing of this is stored. A request that fails ends the operation, and the leader repeats it from the first step.
 * An instance serves one operation on one thread.
 */
public final class MemberSwap {
    /** The least that a broker takes by default. A broker that refuses it gets no placeholder. */
    public static final int PLACEHOLDER_SESSION_MILLIS = 6_000;

    /** The longest time for {@link Step#AWAIT_SUCCESSORS}. */
    public static final int SUCCESSORS_TIMEOUT_MILLIS = PLACEHOLDER_SESSION_MILLIS / 2;

    /** What the gateway does next. */
    public enum Step {
        /** Describes the group. */
        DESCRIBE,
        /** Sends the placeholder's join, and waits until the broker lists it or answers. */
        ADD_PLACEHOLDER,
        /** Removes {@link MemberSwap#membersToRemove()}, which fences their commits. */
        REMOVE_MEMBERS,
        /** Waits for the end of the placeholder's join. If it succeeds, the broker has stored that the old side is gone. */
        AWAIT_PLACEHOLDER,
        /** Joins as the claim, and removes the placeholder once the broker lists the claim. */
        JOIN_BESIDE_PLACEHOLDER,
        /** Joins as the claim, and reports {@link BrokerOutcome.Locked} once the broker lists it. */
        JOIN_ALONE,
        /** Leaves as the claim. */
        LEAVE,
        /** Reports the outcome at once, and waits until {@link MemberSwap#haveSuccessorsArrived}, so that one rebalance serves them all. */
        AWAIT_SUCCESSORS,
        /** Removes the placeholder, if it is there. */
        REMOVE_PLACEHOLDER,
        /** Reports the outcome. */
        DONE
    }

    private final boolean upgrades;
    private final String claimName;
    private final List<MemberKey> oldSide;
    private final ClassicMembers classic;
    private Step step = Step.DESCRIBE;
    private boolean hasPlaceholder;
    private @Nullable BrokerOutcome outcome;

    /** @param claimName the instance id of Muster's member */
    public MemberSwap(BrokerOperation.TakeOver upgrade, String claimName) {
        this(
                true,
                claimName,
                upgrade.members(),
                new ClassicMembers(upgrade.members().size(), upgrade.protocols()));
    }

    /** @param claimName the instance id of Muster's member */
    public MemberSwap(BrokerOperation.Leave downgrade, String claimName) {
        this(false, claimName, List.of(new MemberKey(downgrade.identity().memberId(), "")), downgrade.successors());
    }

    private MemberSwap(boolean upgrades, String claimName, List<MemberKey> oldSide, ClassicMembers classic) {
        this.upgrades = upgrades;
        this.claimName = claimName;
        this.oldSide = oldSide;
        this.classic = classic;
    }

    public Step step() {
        return step;
    }

    /** The placeholder stays out of a group that is empty or has other members. One from an earlier try is adopted. */
    public void onDescribed(List<MemberKey> listed) {
        expect(Step.DESCRIBE);
        Set<MemberKey> known = new HashSet<>(oldSide);
        known.add(placeholder());
        boolean hasOthers = listed.stream()
                .anyMatch(member -> !known.contains(new MemberKey(member.memberId(), ""))
                        && !known.contains(new MemberKey("", member.instanceId())));
        if (listed.isEmpty() || hasOthers) {
            removeOldSide(false);
        } else if (lists(listed, placeholder().instanceId())) {
            removeOldSide(true);
        } else {
            step = Step.ADD_PLACEHOLDER;
        }
    }

    /** @param listed whether the broker lists the placeholder */
    public void onPlaceholderAdded(boolean listed) {
        expect(Step.ADD_PLACEHOLDER);
        removeOldSide(listed);
    }

    private void removeOldSide(boolean besidePlaceholder) {
        hasPlaceholder = besidePlaceholder;
        step = upgrades ? Step.REMOVE_MEMBERS : Step.LEAVE;
    }

    public void onMembersRemoved() {
        expect(Step.REMOVE_MEMBERS);
        step = hasPlaceholder ? Step.AWAIT_PLACEHOLDER : Step.JOIN_ALONE;
    }

    /** @param stored whether the broker has stored the group with the placeholder alone; false for an adopted one */
    public void onPlaceholderJoinEnded(boolean stored) {
        expect(Step.AWAIT_PLACEHOLDER);
        if (upgrades) {
            step = Step.JOIN_BESIDE_PLACEHOLDER;
        } else {
            step = stored ? Step.AWAIT_SUCCESSORS : Step.REMOVE_PLACEHOLDER;
        }
    }

    /** If others have entered the group, the broker never listed the claim, and so the placeholder is still there. */
    public void onJoinEnded(BrokerOutcome answer) {
        expect(hasPlaceholder ? Step.JOIN_BESIDE_PLACEHOLDER : Step.JOIN_ALONE);
        outcome = answer;
        step = hasPlaceholder && answer instanceof BrokerOutcome.OwnedElsewhere ? Step.REMOVE_PLACEHOLDER : Step.DONE;
    }

    /** The outcome waits until the broker has stored the group without the claim, or a change of coordinator could bring it back. */
    public void onLeaveEnded(BrokerOutcome answer) {
        expect(Step.LEAVE);
        outcome = answer;
        step = hasPlaceholder && answer instanceof BrokerOutcome.Left
                ? Step.AWAIT_PLACEHOLDER
                : Step.REMOVE_PLACEHOLDER;
    }

    /** The successors have arrived, or the time is up. */
    public void onSuccessorsAwaited() {
        expect(Step.AWAIT_SUCCESSORS);
        step = Step.REMOVE_PLACEHOLDER;
    }

    public void onPlaceholderRemoved() {
        expect(Step.REMOVE_PLACEHOLDER);
        step = Step.DONE;
    }

    public MemberKey placeholder() {
        return new MemberKey("", claimName + MusterMembers.PLACEHOLDER_SUFFIX);
    }

    /** The classic protocols that the placeholder supports besides the claim's. */
    public List<String> protocols() {
        return classic.protocols();
    }

    /** The classic members, and a placeholder that takes no part but may be left from an earlier try. */
    public List<MemberKey> membersToRemove() {
        return hasPlaceholder
                ? oldSide
                : Stream.concat(oldSide.stream(), Stream.of(placeholder())).toList();
    }

    /** Whether the broker lists all classic members beside the placeholder, or a new claim. */
    public boolean haveSuccessorsArrived(List<MemberKey> listed) {
        return listed.size() > classic.count() || lists(listed, claimName);
    }

    /** Known once the claim's join or leave has ended. */
    public BrokerOutcome outcome() {
        return Objects.requireNonNull(outcome);
    }

    private static boolean lists(List<MemberKey> listed, String instanceId) {
        return listed.stream().anyMatch(member -> member.instanceId().equals(instanceId));
    }

    private void expect(Step expected) {
        if (step != expected) {
            throw new IllegalStateException("an answer to " + expected + " at step " + step);
        }
    }
}
