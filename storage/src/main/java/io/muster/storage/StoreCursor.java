package io.muster.storage;

/**
 * A position among some entries of one snapshot of a store. It starts at the first of them, and is valid only within
 * {@link ShardStore#walk}.
 */
public interface StoreCursor {
    /** False once it is past the last entry. Only {@link #seek} may be called then. */
    boolean hasEntry();

    byte[] key();

    byte[] value();

    void next();

    /** Moves to the first entry at or after this key, which must start with the prefix of the walk. */
    void seek(byte[] key);
}
