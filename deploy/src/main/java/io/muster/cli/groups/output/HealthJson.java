package io.muster.cli.groups.output;

import io.muster.admin.finding.ForeignClaimFindings;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.MigrationCheck;
import io.muster.rpc.proto.AdminWire.Rebalance;

/** A group's last sample as JSON, for programs. */
final class HealthJson {
    private HealthJson() {}

    static Json of(GroupHealth health) {
        return new Json()
                .put("sampledAt", Json.time(health.getSampledAtMillis()))
                .put("lag", health.hasLag() ? health.getLag() : null)
                .put("lagMillis", health.hasLagMillis() ? health.getLagMillis() : null)
                .put("lagMillisIsLowerBound", health.getLagMillisIsLowerBound())
                .put("estimatedLag", health.getEstimatedLag())
                .put("uncountedRecords", health.getUncountedRecords())
                .put("lagTrouble", health.getLagTrouble())
                .put("worst", health.hasWorst() ? of(health.getWorst()) : null)
                .put("kinds", health.getKindsList())
                .putIf(health.getTooEarly(), "tooEarly", true)
                .putIf(!health.getCannotTell().isEmpty(), "cannotTell", health.getCannotTell())
                .put("stuck", health.getStuck())
                .put("flapping", health.getFlapping())
                .put("readsNothing", health.getReadsNothing())
                .put("paused", health.getPaused())
                .put("fullyPaused", health.getFullyPaused())
                .put("stuckPartitions", health.getStuckPartitions())
                .put("lastRebalance", health.hasLastRebalance() ? of(health.getLastRebalance()) : null)
                .put("rebalancesLastHour", health.getRebalancesLastHour())
                .put("capacityKnown", health.getCapacityKnown())
                .put("membersNeeded", health.hasMembersNeeded() ? health.getMembersNeeded() : null)
                .put("loadMoves", health.getLoadMoves());
    }

    static Json of(MigrationCheck check) {
        return new Json()
                .put("verdict", EnumNames.constant(check.getVerdict()))
                .put("text", check.getText())
                .put("clients", EnumNames.constant(check.getClients()))
                .put("gain", check.getGain())
                .put("adoption", EnumNames.constant(check.getAdoption()))
                .put("adoptionText", check.getAdoptionText())
                .put("adoptionEnabled", check.getAdoptionEnabled());
    }

    private static Json of(Finding finding) {
        return new Json()
                .put("kind", finding.getKind())
                .put("severity", EnumNames.words(finding.getSeverity()))
                .put("text", finding.getText())
                .putIf(ForeignClaimFindings.is(finding), "advice", finding.getAdvice());
    }

    private static Json of(Rebalance rebalance) {
        return new Json()
                .put("startedAt", Json.time(rebalance.getStartedAtMillis()))
                .put("reason", rebalance.getReason())
                .put("outcome", EnumNames.constant(rebalance.getOutcome()))
                .put("durationMillis", rebalance.hasDurationMillis() ? rebalance.getDurationMillis() : null);
    }
}
