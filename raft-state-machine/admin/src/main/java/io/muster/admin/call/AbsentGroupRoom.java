package io.muster.admin.call;

import io.grpc.Status;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.rpc.Callers;
import io.muster.rpc.transport.ErrorDetails;
import java.util.List;

/**
 * Limits the configs and pools that a certificate with a prefix can leave behind. They count for no tenant, and never expire.
 *
 * @param counting has a single permit, so that no change slips between another one's count and its write
 */
public record AbsentGroupRoom(LocalGroups groups, WorkLimit counting) {
    /** For each prefix and shard. */
    public static final int MAX_ABSENT_GROUPS = 1_000;

    /** The prefix by which the caller's certificate covers the group; empty if there is none. Only the first node sees the certificate. */
    public static String prefixOf(String groupId) {
        return Callers.groups().prefixOf(groupId).orElse("");
    }

    /** Submits a command that stores something which outlives its group. */
    public Response submit(Command command, String prefix) {
        if (prefix.isEmpty()) {
            return groups.submit(command);
        }
        return counting.run(() -> {
            requireRoom(command.groupId(), prefix);
            return groups.submit(command);
        });
    }

    /** A group that exists needs room for its first configs or pools too. */
    private void requireRoom(String groupId, String prefix) {
        Group group = groups.snapshot(groupId).snapshot().group();
        if (!group.configs().isEmpty() || !group.pools().isEmpty()) {
            return;
        }
        List<String> absent = groups.absentGroupsWithConfigs(groupId, prefix);
        if (absent.size() >= MAX_ABSENT_GROUPS) {
            String message =
                    "%s groups of this shard that begin with '%s' have configs or pools and do not exist, such as '%s'."
                                    .formatted(absent.size(), prefix, absent.get(0))
                            + " That is the limit for a certificate with this prefix. Delete the configs or pools of some, or use a certificate without a limit.";
            throw ErrorDetails.error(Status.RESOURCE_EXHAUSTED.withDescription(message), "TOO_MANY_ABSENT_GROUPS");
        }
    }
}
