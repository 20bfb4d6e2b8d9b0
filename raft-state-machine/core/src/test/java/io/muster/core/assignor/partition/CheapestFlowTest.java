package io.muster.core.assignor.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.assignor.partition.CheapestFlow.Edge;
import io.muster.core.assignor.partition.CheapestFlow.Node;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheapestFlowTest {
    private final CheapestFlow flow = new CheapestFlow();

    /** Each source has another cost, and so needs a round of its own. */
    @Test
    void solve_afterItsBudgetIsSpent_stillSendsEverything() {
        int sources = 5_000;
        Node sink = node(-sources);
        List<Edge> edges = IntStream.range(0, sources)
                .mapToObj(cost -> flow.connect(node(1), sink, 1, cost))
                .toList();

        assertThat(flow.solve()).isTrue();
        assertThat(edges).allMatch(edge -> edge.carried() == 1);
    }

    @Test
    void solve_withTooLittleRoom_fails() {
        flow.connect(node(2), node(-2), 1, 0);

        assertThat(flow.solve()).isFalse();
    }

    private Node node(int supply) {
        Node node = flow.add(new Node());
        node.supply = supply;
        return node;
    }
}
