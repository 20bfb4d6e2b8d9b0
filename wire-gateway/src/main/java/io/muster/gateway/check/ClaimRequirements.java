package io.muster.gateway.check;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.Durations;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.gateway.check.BrokerReport.Verdict;
import io.muster.gateway.kafka.offsets.ClaimRefusals;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/** What a broker must do for Muster to own groups on it. Each check takes the claim anew, so it does not depend on those before it. */
final class ClaimRequirements {
    private static final String UNSAFE = "Do not use Muster with these brokers: ";
    private static final String OVERWRITES = UNSAFE + "a late commit could overwrite a newer offset.";

    private final ScratchClaims claims;
    private final ScratchGroup group;
    private long lastOffset;

    /**
     * @param run says what holds, or throws a {@link Violation}
     * @param otherwise the verdict on a violation
     * @param advice what a violation means
     */
    record Requirement(String name, Supplier<String> run, Verdict otherwise, String advice) {}

    ClaimRequirements(ScratchClaims claims, ScratchGroup group) {
        this.claims = claims;
        this.group = group;
    }

    /** The others need the first one. */
    List<Requirement> all() {
        return List.of(
                new Requirement("claim", this::claim, Verdict.PROBLEM, UNSAFE + "it cannot claim groups."),
                new Requirement("exclusion", this::exclusion, Verdict.PROBLEM, UNSAFE + "others could use its groups."),
                new Requirement("fence", this::fence, Verdict.PROBLEM, OVERWRITES),
                new Requirement("transactions", this::transactions, Verdict.PROBLEM, OVERWRITES),
                new Requirement(
                        "retention", this::retention, Verdict.PROBLEM, UNSAFE + "a live group's offsets could expire."),
                new Requirement("marks", this::marks, Verdict.PROBLEM, UNSAFE + "a clone could take its groups."),
                new Requirement(
                        "assignment",
                        this::assignment,
                        Verdict.WARNING,
                        "Lag exporters that follow assignments at the brokers may show no lag."),
                new Requirement(
                        "release", this::release, Verdict.PROBLEM, UNSAFE + "it could miss that it lost a group."));
    }

    private String claim() {
        ClaimIdentity identity = claims.join().identity();
        claims.expect(BrokerOutcome.HeartbeatOk.class, new BrokerOperation.Heartbeat(identity));
        expectStored(identity, "the claim's identity");
        return "Muster's member joins, and commits under its identity are stored; its session lasts "
                + Durations.text(claims.sessionTimeoutMillis());
    }

    private String exclusion() {
        ClaimIdentity identity = claims.join().identity();
        Errors classic = group.joinAsClassicConsumer();
        Violation.unless(
                classic == Errors.INCONSISTENT_GROUP_PROTOCOL,
                "A classic consumer's join got " + classic.name() + " instead of INCONSISTENT_GROUP_PROTOCOL");
        Violation.unless(
                group.joinAsConsumer() != Errors.NONE, "A member of the consumer protocol got into the claimed group");
        expectRefused(ScratchGroup.NO_MEMBER, "no member");
        claims.expect(BrokerOutcome.HeartbeatOk.class, new BrokerOperation.Heartbeat(identity));
        return "Other consumers and commits without a member are refused";
    }

    private String fence() {
        ClaimIdentity old = claims.join().identity();
        BrokerOutcome.Fenced fenced = claims.fence(old);
        expectRefused(old, "a replaced identity");
        expectStored(fenced.identity(), "the new identity");
        Violation.unless(
                fenced.continues(old), "A fence looks like a lost claim, so each one would remove all members");
        Violation.unless(
                !claims.expect(BrokerOutcome.Lost.class, new BrokerOperation.Heartbeat(old))
                        .gone(),
                "A replaced identity looks like a lost claim");
        Violation.unless(claims.join().inPlace(), "A repeated join looks like a lost claim");
        return "A fence needs no rebalance, and commits of the replaced identity are refused";
    }

    /** A transaction's offset shows only once the broker has written its markers, which is after it has answered. */
    private String transactions() {
        ClaimIdentity old = claims.join().identity();
        ClaimIdentity next = claims.fence(old).identity();
        long offset = ++lastOffset;
        Violation.unless(
                group.commitInTransaction(next, offset)
                        && Retries.repeat(group::committed, seen -> seen != offset) == offset,
                "A transactional commit of the new identity was not stored");
        Violation.unless(
                !group.commitInTransaction(old, ++lastOffset) && group.committed() == offset,
                "A transactional commit of a replaced identity was accepted");
        return "A fence also refuses transactional commits";
    }

    /** Expiry takes days. But a broker decides by the same subscription which offsets may expire and which may be deleted. */
    private String retention() {
        ClaimIdentity first = claims.join().identity();
        expectStored(first, "the claim's identity");
        claims.expect(BrokerOutcome.Left.class, new BrokerOperation.Leave(first));
        ClaimIdentity second = claims.join().identity();
        expectOffsetKept("that the group had before the claim");
        ClaimIdentity elsewhere = subscribe(second, ClaimSubscription.of(List.of(group.name() + "-other")));
        ClaimIdentity added = subscribe(elsewhere, ClaimSubscription.of(List.of(group.name())));
        expectOffsetKept("of a topic that the claim has added");
        subscribe(added, ClaimSubscription.ALL);
        expectOffsetKept("under a claim that names no topics");
        return "The claim counts as a subscriber of the group's topics, which keeps their offsets from expiring";
    }

    private ClaimIdentity subscribe(ClaimIdentity replaced, ClaimSubscription topics) {
        BrokerOutcome.Fenced fenced = claims.fence(replaced, Map.of(), topics);
        Violation.unless(
                fenced.coverage() == ClaimSubscription.Coverage.EXACT, "The claim cannot change its subscription");
        return fenced.identity();
    }

    private void expectOffsetKept(String which) {
        Errors error = group.deleteOffset();
        Violation.unless(
                error == Errors.GROUP_SUBSCRIBED_TO_TOPIC || error == Errors.NON_EMPTY_GROUP,
                "Deleting an offset " + which + " got " + error.name() + " instead of GROUP_SUBSCRIBED_TO_TOPIC");
    }

    private String marks() {
        ClaimIdentity identity = claims.join().identity();
        ClaimMarks clone = new ClaimMarks("clone", List.of("clone"), false);
        int sessionMillis = claims.sessionTimeoutMillis();
        claims.expect(BrokerOutcome.OwnedElsewhere.class, new BrokerOperation.Join(sessionMillis), clone);
        claims.expect(
                BrokerOutcome.OwnedElsewhere.class,
                new BrokerOperation.Fence(new ClaimIdentity("older", 1), sessionMillis),
                clone);
        expectStored(identity, "the claim's identity");
        return "Another Muster cluster of the same name leaves the claim alone";
    }

    private String assignment() {
        ClaimIdentity old = claims.join().identity();
        BrokerOutcome.Fenced fenced = claims.fence(
                old, Map.of(group.name(), ScratchResources.PARTITIONS), ClaimSubscription.of(List.of(group.name())));
        Violation.unless(fenced.continues(old), "A new assignment looks like a lost claim, which removes all members");
        expectStored(fenced.identity(), "the new identity");
        int listed = group.describe().members().stream()
                .mapToInt(member -> member.assignment().topicPartitions().size())
                .sum();
        Violation.unless(
                fenced.assigned() && listed == ScratchResources.PARTITIONS,
                "The brokers show " + listed + " of the claim's " + ScratchResources.PARTITIONS + " partitions");
        return "Tools see the group's partitions in the claim's assignment";
    }

    private String release() {
        ClaimIdentity old = claims.join().identity();
        claims.expect(BrokerOutcome.Left.class, new BrokerOperation.Leave(old));
        Violation.unless(
                claims.expect(BrokerOutcome.Lost.class, new BrokerOperation.Heartbeat(old))
                        .gone(),
                "A heartbeat does not show that the claim is gone");
        expectRefused(old, "a claim that has left");
        expectStored(ScratchGroup.NO_MEMBER, "no member");
        BrokerOutcome.Fenced again = claims.fence(old);
        Violation.unless(
                !again.inPlace() && again.identity().generation() > old.generation(),
                "A fence does not show that the claim was gone");
        return "The group is free once the claim has left, and the claim notices such a gap";
    }

    private void expectStored(ClaimIdentity identity, String whose) {
        Errors error = group.commit(identity, ++lastOffset);
        Violation.unless(error == Errors.NONE, "A commit of " + whose + " got " + error.name());
        Violation.unless(group.committed() == lastOffset, "A commit of " + whose + " was not stored");
    }

    private void expectRefused(ClaimIdentity identity, String whose) {
        Errors error = group.commit(identity, ++lastOffset);
        Violation.unless(
                error != Errors.NONE && group.committed() != lastOffset, "A commit of " + whose + " was accepted");
        Violation.unless(
                ClaimRefusals.contains(error.code()),
                "A commit of " + whose + " got " + error.name() + ", which a gateway would pass to the client");
    }
}
