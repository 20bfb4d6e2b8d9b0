package io.muster.core.migration;

import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupType;

/**
 * The state of a group's adoption, derived from its configs, its members and its migration (ADR 34).
 *
 * <pre>
 *            +-------- a member of the consumer protocol joins --------+
 *            |                                                         v
 * OFF --> WANTED <-> TAKING_OVER --> ADOPTED <---------------------> MIXED
 *          ^  ^                       |   |                            ^
 *          |  +------- deleted -------+   v                            v
 *          +------------------------ HANDING_BACK               UNKNOWN_ASSIGNOR
 * </pre>
 *
 * The config leads from OFF to whichever phase fits the group, and its removal from any phase to OFF. A group that is left with only
 * classic members in OFF or UNKNOWN_ASSIGNOR is up to {@link Downgrade#beginIfDue}.
 */
public enum AdoptionPhase {
    /** No config asks for it, or the group is a Streams group. */
    OFF,
    /** Muster does not have the group. It tries to take it when a config is set, a gateway asks, or a member joins. */
    WANTED,
    /** The {@link Upgrade} is under way. */
    TAKING_OVER,
    /** Muster keeps the group, which has only classic members or none. */
    ADOPTED,
    /** Some members use the consumer protocol. The group stays when they leave. */
    MIXED,
    /** The {@link Downgrade} is under way, because a member has asked to join that needs the brokers. */
    HANDING_BACK,
    /** Muster has the group, but cannot stand in for the assignor of one of its classic members. */
    UNKNOWN_ASSIGNOR;

    /** Costs O(assignors). */
    public static AdoptionPhase of(Group group, DecisionContext context) {
        if (!Adoption.isEnabled(group, context) || group.is(GroupType.STREAMS)) {
            return OFF;
        }
        if (!group.exists()) {
            return WANTED;
        }
        TypedGroup typed = group.typed();
        if (typed.unknownAssignor().isPresent()) {
            return UNKNOWN_ASSIGNOR;
        }
        if (typed.hasModernMembers()) {
            return MIXED;
        }
        return switch (typed.migration().stage()) {
            case NONE -> ADOPTED;
            case INTERCEPTING, TAKING_OVER -> TAKING_OVER;
            case HANDING_BACK -> HANDING_BACK;
        };
    }

    /** The phase of the group as drafted so far. */
    public static AdoptionPhase of(GroupDraft draft) {
        return of(draft.group(), draft.context());
    }

    public boolean isEnabled() {
        return this != OFF;
    }

    /** Whether Muster has the group, and serves its classic members as those of an adopted group. */
    public boolean isHeld() {
        return switch (this) {
            case TAKING_OVER, ADOPTED, MIXED, HANDING_BACK -> true;
            case OFF, WANTED, UNKNOWN_ASSIGNOR -> false;
        };
    }

    /** Whether Muster has the group only because of its adoption. Clients then see a classic group. */
    public boolean isClassic() {
        return isHeld() && this != MIXED;
    }
}
