package io.muster.gateway.broker.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.ClaimSubscription.Coverage;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;

/**
 * What a broker has of Muster's member, compared with what a fence asks for.
 *
 * @param subscription the one in the member's metadata. It is in force only if the assignment was made for it
 */
record StoredClaim(Optional<ClaimAssignment> assignment, ClaimSubscription subscription) {
    /** @param claimName the instance id of Muster's member */
    static StoredClaim in(DescribedGroup group, String claimName) {
        return GroupInspector.staticMember(group, claimName)
                .map(member -> new StoredClaim(
                        ClaimAssignment.parse(member.memberAssignment()),
                        ClaimMetadata.subscriptionIn(member.memberMetadata())))
                .orElseGet(() -> new StoredClaim(Optional.empty(), ClaimSubscription.NONE));
    }

    /** A broker takes an assignment or a subscription only with a new generation. A provisional identity needs one too. */
    boolean needsRebalanceFor(BrokerOperation.Fence fence) {
        boolean isProvisional = assignment
                .filter(stored -> stored.firstGeneration() > fence.replaced().generation())
                .isPresent();
        Coverage coverage = coverageOf(fence.subscription());
        // A claim that 0.2 left at the brokers has no assignment, and keeps all offsets already.
        boolean keepsAll = assignment.isEmpty()
                && subscription.all()
                && fence.subscription().all();
        return isProvisional
                || !assigns(fence.partitionCounts())
                || (coverage == Coverage.PARTIAL && !keepsAll)
                || (coverage == Coverage.WIDER && fence.dropsOthers());
    }

    boolean assigns(Map<String, Integer> partitionCounts) {
        return partitionCounts.isEmpty()
                || assignment.map(ClaimAssignment::partitionCounts).equals(Optional.of(partitionCounts));
    }

    /** Whether the subscription is in force, and has these topics. */
    boolean covers(ClaimSubscription wanted) {
        return assignment.filter(stored -> stored.isFor(subscription)).isPresent() && subscription.covers(wanted);
    }

    Coverage coverageOf(ClaimSubscription wanted) {
        if (covers(wanted)) {
            return subscription.equals(wanted) ? Coverage.EXACT : Coverage.WIDER;
        }
        return wanted.isEmpty() ? Coverage.WIDER : Coverage.PARTIAL;
    }
}
