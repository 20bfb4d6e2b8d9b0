package io.muster.core.message;

/** A fact about one group: the only thing that changes it, kept in the log and, under its key, in the store. */
public sealed interface GroupRecord permits CommonRecord, ConsumerGroupRecord, StreamsGroupRecord {
    /** A record about one member, in any group type. */
    interface OfMember {
        String memberId();
    }

    /** A record that removes a member, in any group type. */
    interface OfRemoval extends OfMember {}
}
