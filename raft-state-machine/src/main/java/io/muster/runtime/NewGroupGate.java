package io.muster.runtime;

import io.muster.core.CommonRecord;
import io.muster.core.GroupError;
import io.muster.core.MemberHeartbeat;
import io.muster.core.Response;

/** Refuses the joins that would create a group while the node has no room for one. */
final class NewGroupGate {
    private static final Response.Refused NO_ROOM = new Response.Refused(
            GroupError.COORDINATOR_NOT_AVAILABLE, "The coordinator's disk is nearly full, so it takes no new groups.");

    private final AppliedGroups groups;
    private volatile boolean closed;

    NewGroupGate(AppliedGroups groups) {
        this.groups = groups;
    }

    /** Any thread. */
    void setClosed(boolean refusing) {
        closed = refusing;
    }

    /** Returns whether the command was refused, with an error that clients retry. On the shard's thread. */
    boolean refuses(PendingCommand pending, GroupMailboxes mailboxes) {
        if (!closed || !(pending.command() instanceof MemberHeartbeat heartbeat && heartbeat.joins())) {
            return false;
        }
        String groupId = heartbeat.groupId();
        boolean exists = mailboxes
                .find(groupId)
                .filter(GroupMailbox::isLoaded)
                .map(mailbox -> mailbox.group().exists())
                .orElseGet(() ->
                        groups.load(groupId).records().stream().anyMatch(record -> !(record instanceof CommonRecord)));
        if (!exists) {
            pending.answer(NO_ROOM);
        }
        return !exists;
    }
}
