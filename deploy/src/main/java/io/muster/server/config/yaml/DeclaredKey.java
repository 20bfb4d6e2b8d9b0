package io.muster.server.config.yaml;

/**
 * A key that the parser has read. The configuration reference is made from these.
 *
 * @param path for example {@code gateway.basePort}
 * @param values a description of what it accepts
 * @param byDefault as it would be written in the file; empty if there is none, or if it depends on something else
 */
public record DeclaredKey(String path, String values, String byDefault) {}
