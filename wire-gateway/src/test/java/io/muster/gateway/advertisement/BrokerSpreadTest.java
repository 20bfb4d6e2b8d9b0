package io.muster.gateway.advertisement;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.upstream.BrokerAddress;
import io.muster.session.GatewayPresence;
import io.muster.session.GatewayPresence.Details;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BrokerSpreadTest {
    @Test
    void sharedPort_isAdvertisedUnderTheBrokersName() {
        GatewayPresence presence = new GatewayPresence("b-{id}.muster.test", 9092, Set.of(100_000), false);

        assertThat(BrokerSpread.over(List.of(presence)))
                .containsEntry(100_000, new BrokerAddress("b-100000.muster.test", 9092));
    }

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

    @Test
    void withoutRacks_theResultIsThatOfTheReleases() {
        List<GatewayPresence> gateways = List.of(inRack("a", 12), inRack("b", 12), inRack("c", 12));

        assertThat(hosts(gateways)).isEqualTo("bcabcbbaccaa");
    }

    @Test
    void broker_isNamedInItsRack_whileAGatewayThereLives() {
        for (int i = 0; i < 50; i++) {
            GatewayPresence a = inRack("a" + i, 6, 0, 3);
            GatewayPresence b = inRack("b" + i, 6, 1, 4);
            GatewayPresence c = inRack("c" + i, 6, 2, 5);
            GatewayPresence cutOff = new GatewayPresence(c.host(), 100, c.brokerIds(), true, c.details());

            assertThat(hosts(List.of(a, b, c))).isEqualTo("abcabc").isEqualTo(hosts(List.of(c, b, a)));
            assertThat(hosts(List.of(a, b))).isIn("abaabb", "abbaba").isEqualTo(hosts(List.of(cutOff, b, a)));
        }
    }

    @Test
    void gatewaysOfOneRack_shareItsBrokers() {
        for (int i = 0; i < 50; i++) {
            assertThat(hosts(List.of(inRack("a" + i, 3, 0, 1), inRack("b" + i, 3, 0, 1), inRack("c" + i, 3, 2))))
                    .isIn("abc", "bac");
        }
    }

    @Test
    void rackWithAllBrokersAndOneGateway_leavesOneBrokerToAnother() {
        assertThat(hosts(List.of(inRack("a", 3, 0, 1, 2), inRack("b", 3)))).isEqualTo("aab");
        assertThat(hosts(List.of(inRack("a", 3, 0, 1, 2)))).isEqualTo("aaa");
        assertThat(hosts(List.of(inRack("a", 1, 0), inRack("b", 1)))).isEqualTo("a");
    }

    @Test
    void brokerWithASparePort_isNamedThere() {
        Details details = new Details(0, Map.of(100_000, 150), "east", Set.of(0, 1));
        GatewayPresence spare = new GatewayPresence("a", 100, Set.of(0, 1, 100_000), false, details);

        assertThat(BrokerSpread.over(List.of(spare, gateway("b", 2))))
                .containsEntry(100_000, new BrokerAddress("a", 150));
    }

    /** The first letter of each broker's host. */
    private static String hosts(List<GatewayPresence> gateways) {
        return BrokerSpread.over(gateways).values().stream()
                .map(address -> address.host().substring(0, 1))
                .collect(Collectors.joining());
    }

    private static GatewayPresence inRack(String host, int brokers, Integer... rackBrokerIds) {
        Details details = new Details(0, Map.of(), rackBrokerIds.length == 0 ? "" : "rack", Set.of(rackBrokerIds));
        return new GatewayPresence(host, 100, gateway(host, brokers).brokerIds(), false, details);
    }

    private static GatewayPresence gateway(String host, int brokers) {
        return new GatewayPresence(
                host, 100, IntStream.range(0, brokers).boxed().collect(Collectors.toSet()), false);
    }
}
