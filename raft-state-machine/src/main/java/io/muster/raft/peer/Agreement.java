package io.muster.raft.peer;

/** A leader's verdict on an entry that another member has applied. */
public enum Agreement {
    /** It does not lead, or has purged that part of its log. */
    UNKNOWN,
    /** Its log holds the same entry. */
    AGREES,
    /** Its log has a different entry there, or is shorter. This happens only if a disk lost acknowledged writes. */
    CONTRADICTS
}
