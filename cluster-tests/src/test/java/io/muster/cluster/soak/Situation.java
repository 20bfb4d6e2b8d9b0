package io.muster.cluster.soak;

/** What a soak must reach at least once, because it proves nothing about what it has not reached. */
enum Situation {
    SERVED_BEFORE_THE_JOIN(Fault.NODE_PAUSED),
    COMMIT_BEFORE_THE_JOIN(Fault.NODE_PAUSED),
    COMMIT_DURING_THE_JOIN(Fault.NODE_PAUSED),
    COMMIT_AFTER_THE_JOIN(Fault.NODE_PAUSED),
    JOIN_FOUND_AN_OCCUPANT(Fault.NODE_PAUSED),
    JOIN_FOUND_NEW_OFFSETS(Fault.NODE_PAUSED),
    CANDIDATE_AGAINST_A_DEAD_LEADER(Fault.LEADER_KILLED),
    CANDIDATE_AGAINST_A_LIVE_LEADER(Fault.LEADER_REFUSED),
    TWO_CANDIDATES(Fault.TWO_CANDIDATES),
    TRANSACTION_WENT_ON_ELSEWHERE(Fault.GATEWAY_HUNG),
    CLASSIC_COMMIT_WENT_ON_ELSEWHERE(Fault.GATEWAY_HUNG);

    private final Fault fault;

    Situation(Fault fault) {
        this.fault = fault;
    }

    /** A round with only this fault is likely to reach the situation. */
    Fault fault() {
        return fault;
    }

    boolean isPossibleOn(Machines machines) {
        boolean needsNetwork = fault == Fault.LEADER_REFUSED || fault == Fault.TWO_CANDIDATES;
        return Fault.selected().contains(fault)
                && (!needsNetwork || machines.network().isPresent());
    }
}
