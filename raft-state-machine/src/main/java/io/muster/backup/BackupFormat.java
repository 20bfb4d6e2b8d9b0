package io.muster.backup;

import io.muster.core.limit.MessageSizeLimits;

/** The file's layout: the magic, the format's version, frames that each follow their length, and the SHA-256 of all that. */
final class BackupFormat {
    /** "MUSTERBK". */
    static final long MAGIC = 0x4D5553544552424BL;

    /** Rises when an older reader could not restore the file correctly. */
    static final int VERSION = 1;

    /**
     * The {@code backup} command of 0.3 discards a file whose header names a higher level, so such a level has a field of its own. The
     * entries have it too, and an older node refuses to start on them.
     */
    static final int LAST_PLAIN_LEVEL = 8;

    /** A frame is cut after this many bytes. */
    static final int FRAME_BYTES = 256 * 1024;

    /** The last value of a frame came in one log entry. */
    static final int MAX_FRAME_BYTES = 2 * FRAME_BYTES + MessageSizeLimits.DEFAULT.entryBytes();

    private BackupFormat() {}
}
