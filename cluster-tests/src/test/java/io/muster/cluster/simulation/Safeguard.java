package io.muster.cluster.simulation;

import java.util.EnumSet;
import java.util.Set;

/** What a life can do without, to show that the simulation finds the faults that it prevents. The product has no switch for any of them. */
public enum Safeguard {
    /** Without it, a node that has lost its disk begins with an empty log, and votes (ADR 7). */
    NO_VOTE_WITHOUT_DATA,

    /** Without it, {@code gateway.staleAfter} is longer than a life (ADR 20). */
    FRESHNESS,

    /** Without it, requests reach the leader without their connection (ADR 4). */
    CONNECTION_ORDER,

    /** Without it, the broker takes the commits of a member that was replaced (ADR 3). */
    FENCE,

    /** Without it, a gateway keeps its clients whatever it misses (ADR 27). */
    STEPPING_ASIDE,

    /** Without it, no leader learns that a gateway was lost (ADR 27). */
    SESSION_EXTENSION,

    /** Without it, a leader whose disk hangs keeps leading. */
    HUNG_DISK_HAND_OVER,
    /** Without it, a leader serves running groups and new ones in the order of their arrival (ADR 30). */
    PRIORITIES,

    /** Without it, no recall of a lease reaches a gateway (ADR 6). */
    RECALL,

    /** Without it, leases are granted though no leader has seen the reported heartbeats. */
    REPORTS_RENEW_SESSIONS,

    /** Without it, each report says that its member has sent a heartbeat just now. */
    TRUE_SILENCE,

    /** Without it, a lease lasts until a leader ends it. */
    LEASE_TIMEOUT,

    /** Without it, a gateway keeps its leases when it learns of a new leader. */
    NEW_LEADER_ENDS_LEASES,

    /** Without it, an admission is settled only after the heartbeat that has ended it (ADR 4). */
    SETTLING_FIRST,

    /** Without it, a leader overlooks the admissions of a member that it removes. */
    FENCE_AFTER_REMOVAL,

    /** Without it, a new leader that removes a member assumes that its predecessor has admitted nothing. */
    FENCE_AFTER_REMOVAL_BY_NEW_LEADER;

    static Set<Safeguard> all() {
        return EnumSet.allOf(Safeguard.class);
    }

    static Set<Safeguard> allBut(Safeguard missing) {
        return EnumSet.complementOf(EnumSet.of(missing));
    }
}
