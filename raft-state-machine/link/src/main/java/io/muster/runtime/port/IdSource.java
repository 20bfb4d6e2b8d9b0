package io.muster.runtime.port;

/** Generates unique ids; seeded in the simulation. */
@FunctionalInterface
public interface IdSource {
    /** 22 URL-safe characters. */
    String freshId();
}
