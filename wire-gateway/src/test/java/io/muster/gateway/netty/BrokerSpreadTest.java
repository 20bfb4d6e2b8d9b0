package io.muster.gateway.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.kafka.BrokerAddress;
import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerSpreadTest {
    @Test
    void threeBrokers_getOneOfThreeGatewaysEach_whateverTheirNamesAndOrder() {
        for (int i = 0; i < 100; i++) {
            GatewayPresence a = gateway("a" + i, 3);
            GatewayPresence b = gateway("b" + i, 3);
            GatewayPresence c = gateway("c" + i, 3);

            Map<Integer, BrokerAddress> spread = BrokerSpread.over(List.of(a, b, c));

            assertThat(spread.values())
                    .extracting(BrokerAddress::host)
                    .containsExactlyInAnyOrder(a.host(), b.host(), c.host());
            assertThat(BrokerSpread.over(List.of(c, a, b))).isEqualTo(spread);
        }
    }

    @Test
    void lostGateway_movesFewBrokersOfTheOthers() {
        Map<Integer, BrokerAddress> before =
                BrokerSpread.over(List.of(gateway("a", 90), gateway("b", 90), gateway("c", 90)));

        Map<Integer, BrokerAddress> after = BrokerSpread.over(List.of(gateway("a", 90), gateway("b", 90)));

        assertThat(after).hasSize(90);
        assertThat(after.entrySet()).filteredOn(before.entrySet()::contains).hasSizeBetween(50, 60);
    }

    @Test
    void broker_isNamedOnlyWhereItsPortIsOpen() {
        List<GatewayPresence> gateways = List.of(
                new GatewayPresence("a", 100, Set.of(1, 2), false),
                new GatewayPresence("b", 200, Set.of(3), false),
                gateway("draining", 0));

        assertThat(BrokerSpread.over(gateways))
                .isEqualTo(Map.of(
                        1,
                        new BrokerAddress("a", 101),
                        2,
                        new BrokerAddress("a", 102),
                        3,
                        new BrokerAddress("b", 203)));
    }

    @Test
    void gateway_thatIsCutOff_isNamedOnlyIfAllAre() {
        GatewayPresence a = new GatewayPresence("a", 100, Set.of(0, 1), true);
        GatewayPresence b = new GatewayPresence("b", 100, Set.of(0, 1), true);

        assertThat(BrokerSpread.over(List.of(a, gateway("b", 2))).values())
                .extracting(BrokerAddress::host)
                .containsExactly("b", "b");
        assertThat(BrokerSpread.over(List.of(a, b)))
                .isEqualTo(BrokerSpread.over(List.of(gateway("a", 2), gateway("b", 2))));
    }

    private static GatewayPresence gateway(String host, int brokers) {
        return new GatewayPresence(
                host, 100, IntStream.range(0, brokers).boxed().collect(Collectors.toSet()), false);
    }
}
