package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.GatewayLocation.BootstrapPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayLocationSectionTest {
    @TempDir
    private Path directory;

    @Test
    void bootstrapPort_isRequired_onlyIfItIsConfigured() throws Exception {
        assertThat(location("").bootstrap()).contains(new BootstrapPort(18_091, false));
        assertThat(location("bootstrapPort: 19091").bootstrap()).contains(new BootstrapPort(19_091, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bootstrapPort: 0", "basePort: 1001", "basePort: 8071", "basePort: 10093"})
    void bootstrapPort_isOff_ifItCannotBe_orBelongsToANodeOrBroker(String keys) throws Exception {
        assertThat(location(keys).bootstrap()).isEmpty();
    }

    @Test
    void rack_mayBeANumber() throws Exception {
        assertThat(location("").rack()).isEmpty();
        assertThat(location("rack: eu-west-1a").rack()).isEqualTo("eu-west-1a");
        assertThat(location("rack: 2").rack()).isEqualTo("2");
        assertThatThrownBy(() -> location("rack: [a]")).hasMessageContaining("gateway.rack must be a text");
    }

    @Test
    void range_mustHoldTheBrokers() throws Exception {
        List<Integer> brokerIds = List.of(1_001, 100_000, Integer.MAX_VALUE);

        assertThat(ConfigCheck.portWarnings(read(""), brokerIds)).isEmpty();
        assertThat(ConfigCheck.portWarnings(read("maxPort: 19094"), brokerIds)).isEmpty();
        assertThat(ConfigCheck.portWarnings(read("maxPort: 19094, bootstrapPort: 19092"), brokerIds))
                .containsExactly("gateway.maxPort: the range from gateway.basePort has 2 port(s) for 3 brokers");
        assertThatThrownBy(() -> read("maxPort: 19091"))
                .hasMessageEndingWith("gateway.maxPort must be at least gateway.basePort (19092), but is 19091");
    }

    @Test
    void directListener_isOffByDefault_andMayListenOnOtherPorts() throws Exception {
        assertThat(read("").gateway().direct()).isEmpty();
        assertThat(read("directListener: 'direct://lb:17092-17094'").gateway().direct())
                .contains(new DirectListener("DIRECT", "lb", 17_092, 17_094, 17_092));
        assertThat(read("directListener: 'D://[::1]:9', directBasePort: 7")
                        .gateway()
                        .direct())
                .contains(new DirectListener("D", "::1", 9, 9, 7));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "directListener: DIRECT | as in DIRECT://balancer:17092-17094",
                "directListener: 'D://lb:9-8' | a rising range",
                "directListener: 'D://lb:8-9', directBasePort: 65535 | gateway.directBasePort must",
                "directListener: 'D://lb:19090-19092' | ports of its own",
                "directListener: 'D://0.0.0.0:9' | by which clients reach",
                "directBasePort: 7 | needs gateway.directListener"
            })
    void directListener_thatCannotWork_isRefused(String keys, String reason) {
        assertThatThrownBy(() -> read(keys)).hasMessageContaining(reason);
    }

    @Test
    void directListener_onAPortOfTheNode_isWarnedOf() throws Exception {
        assertThat(ConfigCheck.portWarnings(read("directListener: 'D://lb:7069-7070'"), List.of(1)))
                .containsExactly("gateway.directListener needs port 7070, which is this node's rpc port");
    }

    private GatewayLocation location(String keys) throws Exception {
        return read(keys).gateway().location();
    }

    private MusterConfig read(String keys) throws Exception {
        return ConfigFile.read(Files.writeString(directory.resolve("muster.yaml"), """
                cluster: {name: test}
                node: {id: a, dataDirectory: '%s'}
                nodes: [{id: a, raft: 'localhost:7071', rpc: 'localhost:7070'}]
                upstream: {bootstrapServers: ['localhost:9092']}
                gateway: {%s}
                """.formatted(directory, keys)));
    }
}
