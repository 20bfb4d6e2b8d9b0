package io.muster.runtime.query;

import io.muster.core.claim.ClaimStatus;

/** How many groups have each {@link ClaimStatus}, among those that a shard's leader has loaded. */
public record ClaimCounts(int held, int waiting, int failing) {}
