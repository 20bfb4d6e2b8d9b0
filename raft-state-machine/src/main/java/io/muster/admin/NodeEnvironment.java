package io.muster.admin;

import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What only the whole process knows of a node, for {@code muster doctor}.
 *
 * @param settings the configuration's keys that should be equal on all nodes, with the values in force; never a password
 * @param certificates when those in use at the moment expire; must not block
 */
public record NodeEnvironment(Map<String, String> settings, Supplier<Map<Certificate.Kind, Instant>> certificates) {
    /** For an admin service outside a server process. */
    static final NodeEnvironment NONE = new NodeEnvironment(Map.of(), Map::of);

    public NodeEnvironment {
        settings = SafeCopies.mapOf(settings);
    }
}
