package io.muster.raft.apply;

import org.jspecify.annotations.Nullable;

/** Called when this node must not go on: a record that it does not know, a disk that fails. */
@FunctionalInterface
public interface FatalHandler {
    /** Stops the process, or on a full disk its coordinator, soon and loudly. May be called from any thread and more than once. */
    void fatal(String reason, @Nullable Throwable cause);
}
