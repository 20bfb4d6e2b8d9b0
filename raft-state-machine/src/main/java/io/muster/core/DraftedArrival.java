package io.muster.core;

import io.muster.core.message.Arrival;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;

/**
 * An arrival and the draft in which it is being decided.
 *
 * @param index its place among the arrivals of the decision
 */
record DraftedArrival(GroupDraft draft, int index, Arrival arrival) {
    Group group() {
        return draft.group();
    }

    void reply(Response response) {
        draft.reply(index, response);
    }

    void refuse(GroupError error, String message) {
        draft.refuse(index, error, message);
    }

    /** Refuses it since there is no such group. */
    void refuseNotFound() {
        refuse(GroupError.GROUP_ID_NOT_FOUND, "Group " + group().id() + " not found.");
    }

    /** Refuses it because the group is not of this type. */
    void refuseOther(GroupType type) {
        refuse(GroupError.GROUP_ID_NOT_FOUND, "Group " + group().id() + " is not a " + type.kafkaName() + " group.");
    }
}
