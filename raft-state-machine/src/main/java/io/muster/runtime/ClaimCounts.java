package io.muster.runtime;

import io.muster.core.ClaimStatus;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;

/** How many groups have each {@link ClaimStatus}, among those that a shard's leader has loaded. */
public record ClaimCounts(int held, int waiting, int inTrouble) {
    static ClaimCounts of(Collection<GroupMailbox> mailboxes) {
        Map<ClaimStatus, Integer> counts = new EnumMap<>(ClaimStatus.class);
        mailboxes.stream()
                .filter(GroupMailbox::isLoaded)
                .forEach(mailbox -> counts.merge(ClaimStatus.of(mailbox.group(), mailbox.memory()), 1, Integer::sum));
        return new ClaimCounts(
                counts.getOrDefault(ClaimStatus.HELD, 0),
                counts.getOrDefault(ClaimStatus.WAITING, 0),
                counts.getOrDefault(ClaimStatus.IN_TROUBLE, 0));
    }
}
