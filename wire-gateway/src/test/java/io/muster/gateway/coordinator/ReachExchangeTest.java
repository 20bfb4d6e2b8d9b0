package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.Wire;
import io.muster.session.Reaches;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReachExchangeTest {
    private static final Wire.Reach OTHERS = Reaches.of(2, true, Set.of(1), Set.of(), Set.of(), true);

    private final ListeningNode node = new ListeningNode();
    private final ReachExchange.NodeAnswer answer = new ReachExchange.NodeAnswer(node);
    private final ReachExchange exchange = new ReachExchange("gateway");
    private Wire.Reach seen;

    @BeforeEach
    void connect() {
        exchange.onOpened(answer);
        exchange.compare(answers -> {
            seen = answers.others();
            return Wire.ReachReport.getDefaultInstance();
        });
    }

    @Test
    void silentNode_stopsCounting_andIsThenGivenUp() {
        answer.set(OTHERS);
        pass(ReachExchange.SILENT_TICKS - 1);
        assertThat(seen).isEqualTo(OTHERS);

        pass(1);
        assertThat(seen).isEqualTo(Reaches.NONE);
        assertThat(exchange.answers(node)).isFalse();
        assertThat(node.givenUp).isFalse();

        pass(ReachExchange.LOST_TICKS - ReachExchange.SILENT_TICKS);
        assertThat(node.givenUp).isTrue();
    }

    @Test
    void node_thatHasNotAnsweredYet_isNotSilent() {
        pass(100);

        assertThat(node.reaches).hasSize(100);
        assertThat(exchange.answers(node)).isTrue();
        assertThat(node.givenUp).isFalse();
    }

    private void pass(int ticks) {
        IntStream.range(0, ticks).forEach(tick -> exchange.tick(1, () -> true));
    }
}
