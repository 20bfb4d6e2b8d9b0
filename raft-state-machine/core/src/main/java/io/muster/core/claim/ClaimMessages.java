package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome.Occupants;
import io.muster.core.message.Command;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.ClaimFailures;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.claim.Claim;

/** Describes the claim for clients and operators. */
final class ClaimMessages {
    private ClaimMessages() {}

    /** Why a member may not join a group that others live in upstream: with Kafka's message where Kafka refuses it too. */
    static String occupied(GroupDraft draft, Command join) {
        String id = draft.group().id();
        ClaimFailures failures = ClaimDraft.of(draft).failures();
        Occupants occupants = failures.occupants().orElse(Occupants.CONSUMERS);
        if (join instanceof StreamsHeartbeat && occupants != Occupants.OTHER_CLUSTER) {
            return "Group " + id + " is not a streams group.";
        }
        return switch (occupants) {
            case CONSUMERS ->
                "Group " + id + " is in use on the brokers and cannot be coordinated here: " + failures.detail();
            case OTHER_CLUSTER -> "The group waits for the end of another cluster's claim: " + failures.detail();
            case CLASSIC_CONSUMERS -> cannotUpgrade(id, whyNotTried(draft));
            case UNCONVERTIBLE_CONSUMERS -> cannotUpgrade(id, failures.detail());
            case CLASSIC_STREAMS ->
                cannotUpgrade(id, "an unsupported custom assignor is in use: that of Kafka Streams.");
            case OTHER_CLASSIC_MEMBERS -> cannotUpgrade(id, "the group does not use the consumer embedded protocol.");
            case OTHER_TYPE -> "Group " + id + " is not a consumer group.";
        };
    }

    private static String cannotUpgrade(String groupId, String reason) {
        return "Cannot upgrade classic group " + groupId + " to consumer group because " + reason;
    }

    private static String whyNotTried(GroupDraft draft) {
        return draft.group().exists()
                ? "classic members have joined it on the brokers while it has members in Muster."
                : "online upgrade is disabled.";
    }

    static String notClaimedYet(GroupDraft draft) {
        String failures = ClaimDraft.of(draft).failures().detail();
        return "The group is not claimed on the brokers yet" + (failures.isEmpty() ? "." : ": " + failures);
    }

    static String describe(Group group, LeaderMemory memory) {
        StringBuilder text = new StringBuilder(state(group.claim(), memory.claim()));
        memory.claim().operation().ifPresent(operation -> text.append("; ").append(underWay(operation)));
        long inFlight = memory.commits().inFlight().values().stream()
                .filter(admission -> !admission.standing())
                .count();
        if (inFlight > 0) {
            text.append("; ")
                    .append(inFlight)
                    .append(inFlight == 1 ? " commit" : " commits")
                    .append(" in flight");
        }
        if (group.claim() instanceof Claim.Held && !memory.commits().known()) {
            text.append("; hand-overs need a fence first");
        }
        ClaimFailures failures = memory.claim().failures();
        if (failures.count() > 0) {
            text.append("; failed ")
                    .append(failures.count())
                    .append(" times in a row: ")
                    .append(failures.detail());
        }
        return (ClaimStatus.of(group, memory) == ClaimStatus.IN_TROUBLE ? "in trouble: " : "") + text;
    }

    private static String state(Claim claim, ClaimProgress progress) {
        boolean isServed = progress.firstJoin().servedOn().isKnown();
        return switch (claim) {
            case Claim.Held held ->
                "held as " + held.identity().memberId() + ", generation "
                        + held.identity().generation();
            case Claim.Lost lost -> "lost: " + lost.detail() + (lost.open() ? "; members give up what they have" : "");
            case Claim.None _ when isServed -> "waiting: members are served, commits wait for it";
            case Claim.None _ -> progress.locked() ? "waiting: locked, not durable yet" : "none";
        };
    }

    private static String underWay(BrokerOperation operation) {
        return switch (operation) {
            case BrokerOperation.AskGateways _, BrokerOperation.ReadMembers _ -> "reading the classic group";
            case BrokerOperation.Fence _ -> "fence under way";
            case BrokerOperation.CheckExistence _ -> "looking whether the brokers have anything left of it";
            case BrokerOperation.Leave _ -> "being given up";
            default -> operation.isFirstJoin() ? "being taken" : "heartbeat under way";
        };
    }
}
