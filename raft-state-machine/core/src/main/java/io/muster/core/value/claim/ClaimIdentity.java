package io.muster.core.value.claim;

/**
 * The current identity of Muster's upstream member. A commit must carry it to be accepted.
 *
 * @param generation the classic group's generation
 */
public record ClaimIdentity(String memberId, int generation) {}
