package io.muster.admin.explain;

import static io.muster.admin.explain.Phrases.count;

import io.muster.core.state.HistoryMessages;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupState;
import io.muster.core.value.claim.MusterMembers;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Clients;
import java.util.Optional;

/** Explains a group that the brokers coordinate. Muster knows its members, and of its rebalances only what the samples catch. */
public final class BrokerExplanations {
    private BrokerExplanations() {}

    /** @param ofAbsent the leader's explanation, which keeps its summary if instances wait to take the group over */
    public static GroupExplanation of(GroupExplanation ofAbsent, GroupDetails group) {
        MigrationCheck check = group.getMigration();
        GroupExplanation.Builder explanation = ofAbsent.toBuilder()
                .clearFindings()
                .setType(group.getType())
                .setState(group.getState())
                .setMigration(check);
        if (ofAbsent.getWaitsCount() > 0) {
            return explanation.build();
        }
        if (ofAbsent.getType() != GroupType.GROUP_TYPE_UNSPECIFIED) {
            // The members have returned to the brokers, where none of this applies.
            explanation.clearSummaryLines().clearRebalances().clearFreeze().clearConstraints();
        }
        missingTopics(group).ifPresent(explanation::addFindings);
        FindingKind kind =
                group.getType() == GroupType.GROUP_TYPE_CLASSIC ? FindingKind.CLASSIC_GROUP : FindingKind.AT_BROKERS;
        String text = (check.getGain() + " " + check.getText()).strip();
        boolean isRefused = check.getAdoption() == MigrationCheck.Verdict.VERDICT_BLOCKED
                || check.getAdoption() == MigrationCheck.Verdict.VERDICT_NOT_APPLICABLE;
        return explanation
                .setSummary(summary(group))
                .addFindings(
                        isRefused
                                ? kind.info((text + " " + check.getAdoptionText()).strip())
                                : kind.info(text).setAdvice(check.getAdoptionText()))
                .build();
    }

    /** Only a warning, because the members' own assignor may have its reasons. */
    private static Optional<Finding.Builder> missingTopics(GroupDetails group) {
        if (group.getMigration().getVerdict() != MigrationCheck.Verdict.VERDICT_NOT_BEGUN
                || !group.getState().equals(GroupState.STABLE.name())
                || group.getMembersList().stream()
                        .anyMatch(member -> member.getCurrent().getPartitionsCount() > 0)) {
            return Optional.empty();
        }
        return Optional.of(group.getMembersList().stream()
                        .flatMap(member -> member.getSubscribedTopicNamesList().stream())
                        .distinct()
                        .sorted()
                        .toList())
                .filter(topics -> !topics.isEmpty())
                .map(topics -> FindingKind.MISSING_TOPICS
                        .warning("Members subscribe to " + HistoryMessages.abbreviated(topics)
                                + ", but none has a partition.")
                        .setAdvice("Check that the topics exist, and that the members may DESCRIBE them."));
    }

    private static String summary(GroupDetails group) {
        Clients clients = group.getMigration().getClients();
        if (clients == Clients.CLIENTS_OFFSETS_ONLY) {
            return "The group only stores offsets at the brokers. Its clients do not join it.";
        }
        if (clients == Clients.CLIENTS_OTHER_CLUSTER) {
            return "The Muster cluster " + group.getAssignor().substring(MusterMembers.CLAIM_PREFIX.length())
                    + " has claimed the group, and coordinates it.";
        }
        return (group.getType() == GroupType.GROUP_TYPE_CLASSIC
                        ? "The group uses the classic protocol, so the brokers coordinate it. "
                        : "The brokers coordinate the group. ")
                + (group.getMembersCount() == 0
                        ? "It has no members."
                        : "It is " + activity(group.getState()) + ", with " + count(group.getMembersCount(), "member")
                                + ".");
    }

    private static String activity(String state) {
        if (state.equals(GroupState.NOT_READY.name())) {
            return "waiting for its topics";
        }
        return state.equals(GroupState.STABLE.name()) ? "stable" : "rebalancing";
    }

    /** The brokers name no owner for a partition that is changing hands, so no member can be found stuck on it. */
    static Optional<Finding.Builder> longRebalance(GroupExplanation explanation, GroupLagResponse lag) {
        long beforeMillis = lag.getSampledAtMillis() - lag.getStuckAfterMillis();
        if (!lag.getWatched().hasUnstableSinceMillis() || lag.getWatched().getUnstableSinceMillis() > beforeMillis) {
            return Optional.empty();
        }
        return PartitionLags.where(
                        lag,
                        each -> each.getMemberId().isEmpty()
                                && each.hasStalledSinceMillis()
                                && each.getStalledSinceMillis() <= beforeMillis)
                .map(some -> FindingKind.UNREAD
                        .problem("The group has been " + activity(explanation.getState()) + " at every sample for "
                                + Durations.text(lag.getSampledAtMillis()
                                        - lag.getWatched().getUnstableSinceMillis())
                                + ", and nobody commits on " + some.names() + ".")
                        .setAdvice(
                                "The brokers do not say what they wait for, so read the members' logs. A member that does not poll holds a rebalance up for its max.poll.interval.ms.")
                        .setSinceMillis(lag.getWatched().getUnstableSinceMillis())
                        .setPartitionCount(some.all().size()));
    }
}
