package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.NodeDirectory;
import io.muster.cluster.NodeDirectory.Node;
import io.muster.cluster.NodeDirectory.State;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeChangeRulesTest {
    private static final NodeDirectory THREE = founded("a", "b", "c");
    private static final NodeDirectory JOINING = THREE.adding("d", "d:1", "d:2");

    @Test
    void remove_thatWouldLoseTheQuorum_isRefused() {
        assertThatThrownBy(() -> rules(THREE, "a", "b").remove("b"))
                .hasMessageContaining("would lose its quorum")
                .hasMessageContaining("down: c");
        assertThatThrownBy(() ->
                        rules(founded("a", "b", "c", "d", "e"), "a", "b", "c").remove("c"))
                .hasMessageContaining("would lose its quorum");
        assertThatThrownBy(() -> rules(founded("a"), "a").remove("a")).hasMessageContaining("the only voting node");
    }

    @Test
    void remove_ofALostNode_isAllowed_evenIfAnotherIsLost() {
        assertThat(rules(THREE, "a", "b").remove("c").wantedVoters()).containsExactly("a", "b");
        assertThat(rules(founded("a", "b", "c", "d", "e"), "a", "b", "c")
                        .remove("e")
                        .wantedVoters())
                .hasSize(4);
    }

    @Test
    void addAndReplace_whileAnotherNodeIsDown_areRefused() {
        assertThatThrownBy(() -> rules(THREE, "a", "b").add("d", "d:1", "d:2"))
                .hasMessageContaining("start or remove c first");
        assertThatThrownBy(() ->
                        rules(founded("a", "b", "c", "d", "e"), "a", "b", "c").replace("e", "", ""))
                .hasMessageContaining("start or remove d first");
    }

    @Test
    void secondChange_isRefused_butTheFirstCanBeRepeatedCorrectedOrUndone() {
        NodeChangeRules rules = rules(JOINING, "a", "b", "c");

        assertThatThrownBy(() -> rules.add("e", "e:1", "e:2")).hasMessageContaining("d is still joining");
        assertThatThrownBy(() -> rules.remove("a")).hasMessageContaining("d is still joining");
        assertThatThrownBy(() -> rules.replace("a", "", "")).hasMessageContaining("d is still joining");
        assertThat(rules.add("d", "d:1", "d:2")).isEqualTo(JOINING);
        assertThat(rules.replace("d", "d:3", "").advanced().wantedVoters()).containsExactly("a", "b", "c", "d~2");
        assertThat(rules.remove("d").advanced().nodes()).isEqualTo(THREE.nodes());
    }

    @Test
    void replace_removesTheOldNodeBeforeItAddsTheNew() {
        NodeDirectory replacing = rules(THREE, "a", "b").replace("c", "", "x:2");

        assertThat(replacing.wantedVoters()).containsExactly("a", "b");
        assertThat(replacing.advanced().wantedVoters()).containsExactly("a", "b", "c~1");
        assertThat(replacing.advanced().advanced().staying("c")).contains(new Node("c", 1, "c:1", "x:2", State.VOTING));
    }

    @ParameterizedTest
    @CsvSource({
        "a, x:1, x:2, has a node a already",
        "d~1, d:1, d:2, a node id has",
        "d, d, d:2, must be host:port",
        "d, d:1, d:65536, must be host:port",
        "d, d d:1, d:2, must be host:port",
        "d, d:1, d:1, must differ",
        "d, b:2, d:2, an address of node b"
    })
    void add_withBadInput_isRefused(String id, String raft, String rpc, String reason) {
        assertThatThrownBy(() -> rules(THREE, "a", "b", "c").add(id, raft, rpc)).hasMessageContaining(reason);
    }

    @Test
    void unknownNode_isNotFound() {
        assertThatThrownBy(() -> rules(THREE, "a", "b", "c").remove("x")).hasMessage("NOT_FOUND: there is no node x");
    }

    private static NodeChangeRules rules(NodeDirectory directory, String... up) {
        return new NodeChangeRules(directory, Set.of(up));
    }

    private static NodeDirectory founded(String... ids) {
        return NodeDirectory.configured(Stream.of(ids)
                        .map(id -> new Node(id, 0, id + ":1", id + ":2", State.VOTING))
                        .toList())
                .of("incarnation");
    }
}
