package io.muster.raft.apply;

import java.io.IOException;

/** {@link EntryFilter} has kept an entry out of the log. */
final class EntryRefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    EntryRefusedException(String reason) {
        super(reason);
    }
}
