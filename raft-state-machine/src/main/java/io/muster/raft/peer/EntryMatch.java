package io.muster.raft.peer;

/** Whether a leader's log has an entry that another member has applied. */
public enum EntryMatch {
    /** It does not lead, or has purged that part of its log. */
    UNKNOWN,
    /** Its log holds the same entry. */
    SAME,
    /** Its log has a different entry there, or is shorter. This happens only if a disk lost acknowledged writes. */
    DIVERGED
}
