package io.muster.gateway.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.coordinator.ComparedGateway.NodeAnswers;
import io.muster.rpc.proto.Wire;
import io.muster.session.Reaches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One gateway of three, in front of two brokers. */
class ServingCheckTest {
    private static final Set<Integer> BOTH = Set.of(1, 2);
    private static final int LONG = 200;

    private final List<Shortfall> changes = new ArrayList<>();
    private final Surroundings around = new Surroundings();
    private final List<List<String>> warnings = new ArrayList<>();
    private final ServingCheck check =
            new ServingCheck("", around, around, new SilentClients(around, warnings::add), changes::add);
    private boolean leaders = true;
    private int answering = 3;
    private Wire.Reach others = others(true, BOTH);

    @Test
    void gateway_thatMissesALeader_stepsAside_andReturnsOnlyWhenItsLinkIsStable() {
        pass(1);
        for (int flap = 0; flap < 3; flap++) {
            leaders = false;
            assertThat(pass(StepAside.LEAVE_TICKS).getReach().getBrokerIdsList())
                    .isEmpty();
            leaders = true;
            pass(StepAside.RETURN_TICKS - 1);
        }
        assertThat(changes).extracting(Shortfall::leaders).containsExactly(true);

        assertThat(pass(1).getReach().getLeaders()).isTrue();
        assertThat(changes).endsWith(Shortfall.NONE);
    }

    @Test
    void gateway_thatStartsSlowly_servesAsSoonAsItCan() {
        leaders = false;
        pass(LONG);
        leaders = true;
        pass(1);

        assertThat(changes).extracting(Shortfall::leaders).containsExactly(true, false);
    }

    @Test
    void outage_thatTheOthersNoticeLaterAndGetOverSooner_movesNobody() {
        pass(1);
        leaders = false;
        around.reached = Set.of();
        pass(StepAside.LEAVE_TICKS - 1);
        others = others(false, Set.of());
        pass(LONG);
        others = others(true, BOTH);
        pass(StepAside.LEAVE_TICKS - 1);

        assertThat(changes).isEmpty();
        assertThat(around.asked).isFalse();
    }

    @Test
    void broker_isLeftToTheOthers_forAsLongAsOneOfThemReachesIt() {
        around.reached = Set.of(1);
        assertThat(pass(StepAside.LEAVE_TICKS).getMissesBrokers()).isTrue();
        others = others(true, Set.of(1));
        pass(StepAside.ALONE_TICKS);

        assertThat(changes).containsExactly(new Shortfall(false, List.of(2)), Shortfall.NONE);
    }

    @Test
    void onlyGatewayWithBrokers_staysWithoutALeader() {
        leaders = false;
        others = others(true, Set.of());
        pass(LONG);

        assertThat(changes).isEmpty();
    }

    @Test
    void isolatedGateway_stepsAside_onlyWhileTheWitnessSaysThatAnotherServes() {
        isolate();
        pass(LONG);
        assertThat(changes).isEmpty();

        around.confirms = true;
        pass(1);
        around.confirms = false;
        pass(StepAside.ALONE_TICKS);
        assertThat(changes).extracting(Shortfall::leaders).containsExactly(true, false);
    }

    @Test
    void gateway_thatReachesNothingAtAll_stepsAside() {
        isolate();
        around.reached = Set.of();
        pass(StepAside.LEAVE_TICKS);

        assertThat(changes).extracting(Shortfall::leaders).containsExactly(true);
    }

    @Test
    void witness_isAnsweredOnlyWithTheLeaders_andWhileSomebodyIsMissing() {
        pass(LONG);
        answering = 2;
        leaders = false;
        pass(1);
        assertThat(around.answered).isFalse();

        leaders = true;
        pass(1);
        assertThat(around.answered).isTrue();
    }

    @Test
    void silentAddresses_thatReachAnotherGateway_areWarnedOf_andMoveNobody() {
        around.silent = Set.of("dead", "cut", "nat");
        pass(LONG);
        assertThat(warnings).isEmpty();

        others = othersConnectedTo("cut", "nat");
        assertThat(pass(LONG).getReach().getBrokerIdsList()).containsExactly(1, 2);
        assertThat(warnings).containsExactly(List.of("cut", "nat"));

        around.silent = Set.of();
        pass(SilentClients.SETTLE_TICKS);
        assertThat(warnings).endsWith(List.of());
        assertThat(changes).isEmpty();
    }

    @Test
    void deadHost_thatAnotherGatewayNoticesLater_isNotWarnedOf() {
        around.silent = Set.of("laptop");
        others = othersConnectedTo("laptop");
        pass(SilentClients.SETTLE_TICKS - 1);
        others = othersConnectedTo();
        pass(LONG);

        assertThat(warnings).isEmpty();
    }

    @Test
    void newBroker_thatOnlyOthersKnowYet_isNotMissed() {
        others = others(true, Set.of(1, 2, 3));
        pass(LONG);

        assertThat(changes).isEmpty();
    }

    @Test
    void gateway_thatMissesABroker_staysReadyIfEveryOtherMissesOneToo() {
        around.reached = Set.of(1);
        pass(LONG);
        assertThat(check.isReplaced()).isTrue();

        others = Reaches.of(2, true, BOTH, Set.of(), Set.of(), false);
        pass(1);
        assertThat(check.isReplaced()).isFalse();
    }

    @Test
    void briefIsolation_movesNobody_whateverTheWitnessSays() {
        isolate();
        around.confirms = true;
        pass(StepAside.LEAVE_TICKS - 1);

        assertThat(changes).isEmpty();
    }

    @Test
    void onlyGatewayOfASingleNode_neverJoinsTheWitnessGroup() {
        check.compare(new NodeAnswers("gateway", true, 1, 1, Reaches.NONE));

        IntStream.range(0, LONG).forEach(tick -> check.compare(new NodeAnswers("gateway", false, 1, 0, Reaches.NONE)));

        assertThat(around.asked).isFalse();
    }

    private void isolate() {
        pass(1);
        leaders = false;
        answering = 1;
        others = Reaches.NONE;
    }

    private Wire.ReachReport pass(int ticks) {
        NodeAnswers answers = new NodeAnswers("gateway", leaders, 3, answering, others);
        IntStream.range(1, ticks).forEach(tick -> check.compare(answers));
        return check.compare(answers);
    }

    private static Wire.Reach others(boolean leaders, Set<Integer> brokerIds) {
        return Reaches.of(2, leaders, brokerIds, Set.of(), Set.of(), true);
    }

    private static Wire.Reach othersConnectedTo(String... addresses) {
        return Reaches.of(2, true, BOTH, Set.of(), Set.of(addresses), true);
    }

    private static final class Surroundings
            implements ServingCheck.Brokers, ServingCheck.Witness, SilentClients.Addresses {
        Set<Integer> reached = BOTH;
        Set<String> silent = Set.of();
        boolean confirms;
        boolean asked;
        boolean answered;

        @Override
        public Map<Integer, Boolean> probe() {
            return Map.of(1, reached.contains(1), 2, reached.contains(2));
        }

        @Override
        public boolean ask(String gatewayId) {
            asked = true;
            return confirms;
        }

        @Override
        public void answer() {
            answered = true;
        }

        @Override
        public Set<String> silent(Set<String> connectedElsewhere) {
            return silent;
        }

        @Override
        public boolean isConnected(String host) {
            return false;
        }
    }
}
