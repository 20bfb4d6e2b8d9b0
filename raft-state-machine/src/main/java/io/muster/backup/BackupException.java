package io.muster.backup;

import java.io.IOException;

/** A backup cannot be read, taken or restored. The message is one line for an operator. */
public final class BackupException extends IOException {
    public BackupException(String line) {
        super(line);
    }
}
