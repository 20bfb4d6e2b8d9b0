package io.muster.server.config;

import io.muster.gateway.config.GatewayLocation;
import io.muster.server.config.MusterConfig.ConfiguredNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether the nodes can be reached from other machines; then they need credentials. Nothing is looked up. */
final class Loopback {

    private Loopback() {}

    /** The first host that is not a loopback address. */
    static Optional<String> firstOther(List<ConfiguredNode> nodes, String listenHost) {
        Stream<String> hosts = nodes.stream()
                .flatMap(node -> Stream.of(node.raft().host(), node.rpc().host()));
        return Stream.concat(Stream.of(listenHost).filter(host -> !host.isEmpty()), hosts)
                .filter(host -> !GatewayLocation.isLoopback(host))
                .findFirst();
    }
}
