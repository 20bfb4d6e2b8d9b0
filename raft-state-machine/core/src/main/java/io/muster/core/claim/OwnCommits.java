package io.muster.core.claim;

import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.CommitLedger;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lets Muster itself commit under the claim, as for a seek. That commit stands in the ledger like one without a member, so one whose outcome is unknown is fenced
 * before its partitions get an owner.
 */
final class OwnCommits {
    /** A group has at most one, because each waits for its predecessor or a fence. No gateway makes this id. */
    private static final String ADMISSION_ID = "seek";

    private OwnCommits() {}

    static String admissionId(boolean locks) {
        return locks ? Admissions.EXCLUSIVE : ADMISSION_ID;
    }

    static Optional<ClaimIdentity> awaitExclusive(GroupDraft draft, Partitions<String> partitions) {
        ClaimPhase phase = ClaimPhase.of(draft);
        if (phase == ClaimPhase.UNCLAIMED) {
            ClaimDraft.want(draft, Wanted.JOIN);
        } else if (phase == ClaimPhase.INHERITED) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        DeferredClaim.prioritize(draft);
        if (phase != ClaimPhase.HELD) {
            return Optional.empty();
        }
        OptionalLong inFlight = newestAdmissionAt(draft, partitions);
        if (inFlight.isEmpty()) {
            return Optional.of(((Claim.Held) draft.group().claim()).identity());
        }
        if (AdmissionTimeouts.isGraceOver(draft, inFlight.getAsLong())) {
            ClaimDraft.want(draft, Wanted.FENCE);
        }
        return Optional.empty();
    }

    /** An earlier one of Muster's own counts whatever its partitions are. */
    private static OptionalLong newestAdmissionAt(GroupDraft draft, Partitions<String> partitions) {
        CommitLedger ledger = draft.memory().commits();
        return Stream.concat(
                        Stream.of(ADMISSION_ID, Admissions.EXCLUSIVE)
                                .flatMap(id -> ledger.inFlight().find(id).stream()),
                        listed(partitions).stream().flatMap(partition -> ledger.of(partition).stream()))
                .mapToLong(CommitLedger.Admission::admittedAtMillis)
                .max();
    }

    /** @param id of the admission, and of its connection */
    static void admit(GroupDraft draft, String id, Partitions<String> partitions) {
        AdmissionTimeouts.arm(draft);
        CommitLedger.Admission admission =
                new CommitLedger.Admission("", id, draft.clock().nowMillis(), listed(partitions), false);
        Admissions.add(draft, id, admission);
    }

    private static Set<TopicPartition> listed(Partitions<String> partitions) {
        Set<TopicPartition> all = new TreeSet<>();
        partitions.forEach((topic, number) -> all.add(new TopicPartition(topic, number)));
        return all;
    }
}
