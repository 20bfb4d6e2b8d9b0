package io.muster.gateway.release;

import static io.muster.core.value.claim.MusterMembers.CLAIM_PREFIX;
import static io.muster.core.value.claim.MusterMembers.PLACEHOLDER_SUFFIX;

import io.muster.core.message.ClassicCommand;
import io.muster.core.value.claim.MusterMembers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The members that one Muster cluster has in a group at the brokers.
 *
 * @param instanceIds of the claim, the placeholder or both
 * @param otherMembers how many members stay: the classic ones of a migration
 * @param mayRead whether the principal may READ the group, which a removal needs
 */
public record ClaimedGroup(String cluster, List<String> instanceIds, int otherMembers, boolean mayRead) {
    public ClaimedGroup {
        instanceIds = List.copyOf(instanceIds);
    }

    /** Empty if no cluster has a member in the group. Two never have, because they share no protocol. */
    static Optional<ClaimedGroup> of(ClassicGroupDescription group) {
        List<String> instanceIds = group.members().stream()
                .flatMap(member -> member.groupInstanceId().stream())
                .filter(id -> isClaim(id, group) || MusterMembers.isPlaceholder(id))
                .sorted()
                .toList();
        if (instanceIds.isEmpty() || !group.protocol().equals(ClassicCommand.CONSUMER_PROTOCOL)) {
            return Optional.empty();
        }
        String cluster = clusterOf(instanceIds.get(0), group);
        List<String> own = instanceIds.stream()
                .filter(id -> clusterOf(id, group).equals(cluster))
                .toList();
        Set<AclOperation> allowed = group.authorizedOperations();
        return Optional.of(new ClaimedGroup(
                cluster,
                own,
                group.members().size() - own.size(),
                allowed == null || allowed.contains(AclOperation.READ)));
    }

    /**
     * An application may use any instance id, but only a claim uses its id as the protocol too. A broker does not name the protocol during a
     * rebalance. A claim is then still alone with its placeholder, because no other member supports that protocol.
     */
    private static boolean isClaim(String instanceId, ClassicGroupDescription group) {
        if (!MusterMembers.isOurs(instanceId)) {
            return false;
        }
        List<String> own = List.of(instanceId, instanceId + PLACEHOLDER_SUFFIX);
        return group.protocolData().isEmpty()
                ? group.members().stream()
                        .allMatch(
                                member -> own.contains(member.groupInstanceId().orElse("")))
                : group.protocolData().equals(instanceId);
    }

    /** A cluster's own name may end like a placeholder's id. */
    private static String clusterOf(String instanceId, ClassicGroupDescription group) {
        String name = instanceId.substring(CLAIM_PREFIX.length());
        return name.endsWith(PLACEHOLDER_SUFFIX) && !instanceId.equals(group.protocolData())
                ? name.substring(0, name.length() - PLACEHOLDER_SUFFIX.length())
                : name;
    }
}
