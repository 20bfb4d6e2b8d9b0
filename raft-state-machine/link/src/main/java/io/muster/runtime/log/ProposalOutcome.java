package io.muster.runtime.log;

import java.util.List;

/** The outcome of a proposal. For an appended entry it is known only after this node has applied it. */
public sealed interface ProposalOutcome {
    /** The entry was applied, with one verdict per batch, in order. */
    record Applied(List<Verdict> verdicts) implements ProposalOutcome {
        public Applied {
            verdicts = List.copyOf(verdicts);
        }
    }

    /** The outcome is unknown: the entry may have been applied, or may be later. */
    record Unknown(String reason) implements ProposalOutcome {}

    /**
     * The entry was not proposed: the log cannot hold it.
     *
     * @param bytes its size
     * @param limitBytes the log's maximum entry size
     */
    record TooLarge(int bytes, int limitBytes) implements ProposalOutcome {}

    /** The entry was not appended: its records cannot be encoded, or could not be read back. */
    record Unwritable(Throwable cause) implements ProposalOutcome {}

    /** The guard's verdict on one batch. */
    enum Verdict {
        APPLIED,
        /** The batch was decided on stale state and changed nothing. */
        CONFLICT
    }
}
