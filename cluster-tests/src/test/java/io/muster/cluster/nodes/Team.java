package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;

/** The holder of a certificate that is limited to groups. */
record Team(Path tlsDirectory) {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** @param role {@code --operator} or {@code --reader} */
    static Team issue(MusterLayout layout, String role, String name, List<String> groupOptions) {
        List<String> command = new ArrayList<>(
                List.of("certs", "--out=" + layout.tlsDirectory(""), "--ca=" + layout.tlsDirectory("ca"), role, name));
        command.addAll(groupOptions);
        AdminRun run = AdminRun.of(command);
        assertThat(run.exit()).as(run.output()).isZero();
        return new Team(layout.tlsDirectory(name));
    }

    /** The arguments are separated by blanks. */
    AdminRun run(String addresses, String command) {
        return AdminRun.of(arguments(addresses, command));
    }

    List<String> arguments(String addresses, String command) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.addAll(List.of("--admin=" + addresses, "--tls-directory=" + tlsDirectory, "--connect-timeout=20"));
        return arguments;
    }

    /** Founds a group whose member, client and topic are named after it. The member sends no further heartbeats. */
    static void join(String group, MusterNode through) {
        String name = group.replaceAll("[^a-z0-9-]", "");
        ConsumerGroupHeartbeatRequestData join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(name + "-member")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(name + "-topic"))
                .setTopicPartitions(List.of());
        try (RawKafka gateway =
                RawKafka.reconnecting(through.gatewayPort()).waitAtMost(LIMIT).named(name + "-client")) {
            Awaitility.await("a member in " + group)
                    .pollDelay(Duration.ZERO)
                    .atMost(LIMIT)
                    .until(
                            () -> gateway.call(
                                    ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                                    1,
                                    join,
                                    ConsumerGroupHeartbeatResponseData.class),
                            answer -> answer.errorCode() == 0);
        }
    }
}
