package io.muster.gateway.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortTableTest {
    private Path file;

    @BeforeEach
    void chooseFile(@TempDir Path directory) {
        file = directory.resolve("ports.properties");
    }

    @Test
    void portOfTheDirectListener_goesToNoBroker() {
        PortTable table = new PortTable(
                GatewayLocation.of("gateway", 19_092), Optional.of(DirectListener.parse("DIRECT://lb:19093")));

        assertThat(table.reserve(1)).hasValue(28_093);
        assertThat(table.reserve(2)).hasValue(19_094);
    }

    @Test
    void byDefault_onlyIdsThatPassTheHighestPort_getSparePorts() {
        PortTable table = table(19_092, 65_535);

        assertThat(open(table, 0, 1_001, 46_443)).containsExactly(19_092, 20_093, 65_535);
        assertThat(open(table, 46_444, 100_000, 100_001, 200_000, Integer.MAX_VALUE))
                .containsExactly(28_536, 28_092, 28_093, 28_094, 28_739);
        assertThat(table.addresses().sparePorts())
                .containsOnlyKeys(46_444, 100_000, 100_001, 200_000, Integer.MAX_VALUE);
    }

    @Test
    void afterARestart_portsStay_evenThoseOfAbsentBrokers() {
        assertThat(open(table(9_000, 9_009), 2, 1_002, 1_003)).containsExactly(9_002, 9_003, 9_004);

        assertThat(open(table(9_000, 9_009), 3, 1_003, 2_002)).containsExactly(9_005, 9_004, 9_006);
        assertThat(open(table(9_000, 65_535), 1_002, 3, 2)).containsExactly(9_003, 9_005, 9_002);
    }

    @Test
    void fullRange_givesNoPortTwice() {
        PortTable table = table(9_000, 9_002);

        assertThat(open(table, 1_001, 1_002, 1_003)).containsExactlyInAnyOrder(9_000, 9_001, 9_002);
        assertThat(table.reserve(1_004)).isEmpty();
        assertThat(table.reserve(0)).isEmpty();
    }

    @Test
    void takenPort_isExchanged_onlyIfItIsSpareAndWasNeverOpen() {
        PortTable table = table(9_000, 9_009);
        assertThat(table.reserve(1)).hasValue(9_001);
        assertThat(table.reserve(1_005)).hasValue(9_005);

        assertThat(table.exchange(1, Set.of(9_001))).isEmpty();
        assertThat(table.exchange(1_005, Set.of(9_005))).hasValue(9_006);
        table.confirm(1_005);
        assertThat(table.exchange(1_005, Set.of(9_006))).isEmpty();
        assertThat(table.addressOf(1_005).port()).isEqualTo(9_006);
    }

    @Test
    void storedPorts_thatNoLongerFit_areChosenAgain() throws IOException {
        assertThat(open(table(9_000, 65_535), 1_001)).containsExactly(10_001);

        assertThat(open(table(9_000, 9_009), 1_001)).containsExactly(9_001);
        assertThat(open(table(8_999, 65_535), 1_001)).containsExactly(10_000);
        Files.writeString(file, "basePort=9000\nbroker.1=none");
        assertThat(open(table(9_000, 9_009), 1)).containsExactly(9_001);
    }

    private PortTable table(int basePort, int maxPort) {
        return new PortTable(
                new GatewayLocation("gateway", basePort, maxPort, Optional.empty(), "", Optional.of(file)),
                Optional.empty());
    }

    private static List<Integer> open(PortTable table, int... brokerIds) {
        List<Integer> ports = IntStream.of(brokerIds)
                .mapToObj(id -> table.reserve(id).orElseThrow())
                .toList();
        IntStream.of(brokerIds).forEach(table::confirm);
        return ports;
    }
}
