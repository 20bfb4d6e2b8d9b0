package io.muster.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.muster.cli.CommandRun;
import io.muster.rpc.RpcServer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong usage, and a node that lacks a call. {@code NewProtocolsContract} runs the command against a real node. */
class GroupConfigCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"a", "=1", "a=1,b=2", "a=[x,y]"})
    void setting_thatIsMalformed_isWrongUsage(String setting) {
        CommandRun.of("groups config g --set %s", setting).assertFailed(2, "--set must be one NAME=VALUE");
    }

    @Test
    void node_thatLacksACall_answersTheOthers() throws IOException {
        ServerServiceDefinition older = ServerServiceDefinition.builder(AdminServiceGrpc.SERVICE_NAME)
                .addMethod(
                        AdminServiceGrpc.getDescribeGroupConfigsMethod(), ServerCalls.asyncUnaryCall((request, out) -> {
                            out.onNext(DescribeGroupConfigsResponse.getDefaultInstance());
                            out.onCompleted();
                        }))
                .build();
        try (RpcServer node = new RpcServer(0, List.of(() -> older))) {
            node.setServing(true);
            String command = "groups config g --admin 127.0.0.1:" + node.port();

            assertThat(CommandRun.of(command).output()).contains("NAME", "no members", "have no effect while");
            CommandRun.of(command + " --delete a").assertFailed(1, "runs a version without this call");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.session.timeout.ms, 60s, 60000",
        "consumer.session.timeout.ms, 60_000, 60000",
        "consumer.session.timeout.ms, 060000, 060000",
        "streams.num.standby.replicas, 1s, 1s",
        "consumer.load.balancing.enable, Yes, true",
        "streams.rack.aware.assignment.tags, on, on"
    })
    void value_isSentInKafkasSpelling(String name, String typed, String sent) {
        assertThat(GroupConfigCommand.inKafkasSpelling(name, typed)).isEqualTo(sent);
    }
}
