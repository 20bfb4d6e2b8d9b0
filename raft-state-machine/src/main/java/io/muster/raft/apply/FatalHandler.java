package io.muster.raft.apply;

import org.jspecify.annotations.Nullable;

/** Called when this node must stop: on an unknown record, or on a disk failure. */
@FunctionalInterface
public interface FatalHandler {
    /** Logs the reason and stops the process, or on a full disk its coordinator. May be called from any thread and more than once. */
    void fatal(String reason, @Nullable Throwable cause);
}
