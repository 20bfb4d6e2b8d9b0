package io.muster.session;

/**
 * A limit that a gateway is close to, or at which its clients were refused lately. Times are whole minutes before the report, so that they
 * need no common clock, and the report seldom changes.
 *
 * @param limit the name of a {@code ServiceLimit} or a {@code ClientLimit}
 * @param used how much is in use; like {@code max}, it is 0 unless the gateway measures this limit and is close to it
 * @param refusals those of the latest run, which a minute without a refusal ends
 * @param lastRefusal who was refused last, and why; empty without refusals
 */
public record LimitUse(
        String limit,
        long used,
        long max,
        long refusals,
        int firstMinutesAgo,
        int lastMinutesAgo,
        String lastRefusal) {}
