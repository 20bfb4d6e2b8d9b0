package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.admin.facts.GroupFacts;
import io.muster.admin.facts.Phrases;
import io.muster.core.state.GroupMember;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupType;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupHistoryEntry;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.session.RefusalTally;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains why a member left and came back. The heartbeat with which it leaves gives no reason, so the cause is inferred from timing and refusals. */
public final class FlappingCauses {
    private static final String SAME_PROCESS = ". It kept its member id, so the process did not restart.";
    private static final Set<String> FENCES = Set.of("INVALID_PRODUCER_EPOCH", "PRODUCER_FENCED");

    static final String FENCED_ADVICE =
            "The brokers abort a transaction that lasts longer than transaction.timeout.ms, and fence its producer. Look for what stalls the client, or raise that timeout. A second producer with the same transactional.id has the same effect.";

    /** An allowance for the time that a join takes, because a client's poll timer already runs while it joins. */
    private static final long JOIN_MILLIS = 10_000;

    /** How long a fenced client may take to leave, because it closes its tasks first. */
    private static final long REACTION_MILLIS = 60_000;

    /** An allowance for clock skew, because a refusal has a gateway's timestamp and a leave has the leader's. */
    private static final long SKEW_MILLIS = 2_000;

    private FlappingCauses() {}

    /** @param returns the times that one member came back to the group */
    static Finding.Builder finding(GroupFacts facts, String name, Episode returns) {
        String start = name + " left and came back " + returns.howOften() + SAME_PROCESS;
        boolean streams = facts.type() == GroupType.STREAMS;
        Optional<String> tooShort = stayTooShort(facts, returns.last());
        if (tooShort.isPresent()) {
            return returns.finding(
                            FindingKind.FLAPPING,
                            start + " "
                                    + tooShort.get()
                                    + (streams
                                            ? " A stream thread leaves and joins again when its transaction is fenced or its commit fails."
                                            : " A client does that when the application unsubscribes and subscribes again, as some do after an error."))
                    .setObservation(Phrases.capitalize(start))
                    .setAdvice(
                            streams
                                    ? "Look for \"the thread is being fenced\" in the instance's log, and for the exception after it."
                                    : "Look in the client's log for an exception just before it left.");
        }
        String slow = streams
                ? "a stream thread takes longer than max.poll.interval.ms for one batch of records, or its transaction is fenced"
                : "the application takes longer than max.poll.interval.ms between two calls of poll(), or unsubscribes and subscribes again";
        return returns.finding(FindingKind.FLAPPING, start + " That happens when " + slow + ".")
                .setObservation(Phrases.capitalize(start))
                .setAdvice(
                        "Look for \"poll timeout has expired\" in the client's log. If it is there, lower max.poll.records, make the processing faster, or raise max.poll.interval.ms.");
    }

    /** @param leaves the leaves of a classic client that gave a poll timeout as the reason each time */
    static Finding.Builder ofPollTimeouts(Episode leaves) {
        return leaves.finding(
                        FindingKind.FLAPPING,
                        leaves.client() + " left " + leaves.howOften()
                                + ". It said that it had not polled within its max.poll.interval.ms of "
                                + Durations.text(leaves.last().facts().limitMillis()) + ".")
                .setAdvice("Lower max.poll.records, make the processing faster, or raise max.poll.interval.ms.");
    }

    /** Returns a sentence that rules out a poll timeout, if the member left too soon for one. A client sends its poll timeout as its rebalance timeout. */
    private static Optional<String> stayTooShort(GroupFacts facts, HistoryEntry back) {
        Optional<GroupMember> member = facts.typed().find(back.memberId());
        long joinedMillis = -1;
        long leftMillis = back.atMillis();
        for (HistoryEntry entry : facts.inspection().history()) {
            if (entry.sequence() < back.sequence() && entry.memberId().equals(back.memberId())) {
                if (entry.reason() == Reason.JOINED || entry.reason() == Reason.RETURNED) {
                    joinedMillis = entry.atMillis();
                    leftMillis = back.atMillis();
                } else if (entry.reason() == Reason.LEFT) {
                    leftMillis = entry.atMillis();
                }
            }
        }
        if (member.isEmpty() || joinedMillis < 0) {
            return Optional.empty();
        }
        long stayMillis = leftMillis - joinedMillis;
        int timeoutMillis = member.get().profile().rebalanceTimeoutMillis();
        return stayMillis + JOIN_MILLIS >= timeoutMillis
                ? Optional.empty()
                : Optional.of("It had been a member for only " + Durations.text(stayMillis)
                        + ", so its poll timeout of " + Durations.text(timeoutMillis) + " is not the cause.");
    }

    /** Rewrites a finding about flapping if a fenced transaction explains it. Any other finding is returned unchanged. */
    public static Finding withRefusals(Finding finding, GroupExplanation explanation) {
        if (!FindingKind.FLAPPING.is(finding) || finding.getObservation().isEmpty()) {
            return finding;
        }
        return explanation.getRefusalsList().stream()
                .filter(refusal -> isFence(refusal) && explains(refusal, finding, explanation))
                .findFirst()
                .map(refusal -> finding.toBuilder()
                        .setKind(FindingKind.TRANSACTION_FENCED.name())
                        .setText(finding.getObservation() + " The brokers had fenced its transaction ("
                                + refusal.getError() + ").")
                        .setAdvice(FENCED_ADVICE)
                        .build())
                .orElse(finding);
    }

    static boolean isFence(Refusal refusal) {
        return FENCES.contains(refusal.getError());
    }

    /** Whether the fence came shortly before the member left. The order matters, because a client that exceeds its poll timeout is fenced after leaving. */
    private static boolean explains(Refusal fence, Finding flapping, GroupExplanation explanation) {
        String memberId = flapping.getMemberIds(0);
        Optional<Long> own = fence.getClientsList().stream()
                .filter(client -> client.getMemberId().equals(memberId))
                .map(Refusal.Client::getAtMillis)
                .findFirst();
        if (own.isEmpty() && fence.getClientsCount() < RefusalTally.MAX_CLIENTS) {
            return false;
        }
        long firstMillis = own.orElse(fence.getFirstAtMillis());
        long lastMillis = own.orElse(fence.getLastAtMillis());
        List<Long> leaves = explanation.getRebalancesList().stream()
                .flatMap(rebalance -> rebalance.getEntriesList().stream())
                .filter(entry -> entry.getReason().equals(Reason.LEFT.name())
                        && entry.getMemberId().equals(memberId))
                .map(GroupHistoryEntry::getAtMillis)
                .toList();
        // There may be no leaves to compare, because the history does not record a static member's leave.
        boolean precedesLeave = leaves.isEmpty()
                || leaves.stream()
                        .anyMatch(left -> left >= firstMillis - SKEW_MILLIS && left <= lastMillis + REACTION_MILLIS);
        return precedesLeave && lastMillis >= flapping.getSinceMillis() - 2 * REACTION_MILLIS;
    }
}
