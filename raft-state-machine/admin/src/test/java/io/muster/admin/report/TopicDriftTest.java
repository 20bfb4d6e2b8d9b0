package io.muster.admin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.explain.Explanations;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.session.BrokerTopicSettings.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopicDriftTest {
    @Test
    void valuesInAnotherForm_andSettingsThatTheTopologyLeavesOut_doNotDiffer() {
        // Given
        Topology topology = withChangelogs(changelog(
                "log",
                -1,
                Map.of(
                        "cleanup.policy",
                        "compact, delete",
                        "min.cleanable.dirty.ratio",
                        ".50",
                        "preallocate",
                        "TRUE")));
        Map<String, String> inForce = Map.of(
                "cleanup.policy", "delete,compact",
                "min.cleanable.dirty.ratio", "0.5",
                "preallocate", "true",
                "retention.ms", "5");

        // Then
        assertThat(TopicDrift.of(topology, Map.of("log", new Settings(1, 3, inForce, ""))))
                .isEqualTo(TopicDrift.NONE);
    }

    @Test
    void topicsThatDifferAlike_shareAFinding_andAbsentTopicsHaveNone() {
        // Given
        Map<String, String> wanted = Map.of("retention.ms", "9007199254740993");
        Topology topology =
                withChangelogs(changelog("a", 3, wanted), changelog("b", 0, wanted), changelog("absent", 3, wanted));
        Settings actual = new Settings(1, 1, Map.of("retention.ms", "9007199254740992"), "");

        // When
        GroupExplanation explanation = explained(topology, Map.of("a", actual, "b", actual));

        // Then
        assertThat(explanation.getFindingsList())
                .extracting(Finding::getText)
                .containsExactly(
                        "The topology asks for replication.factor=3, but a has 1.",
                        "The topology asks for retention.ms=9007199254740993, but a, b have 9007199254740992.");
        assertThat(explanation.getGapsList()).isEmpty();
    }

    @Test
    void configsThatMusterMayNotRead_areAGap_andTheReplicationFactorIsStillCompared() {
        // Given
        Topology topology = withChangelogs(changelog("log", 3, Map.of("cleanup.policy", "compact")));

        // When
        GroupExplanation explanation =
                explained(topology, Map.of("log", new Settings(1, 2, Map.of(), "TOPIC_AUTHORIZATION_FAILED")));

        // Then
        assertThat(explanation.getFindingsList()).extracting(Finding::getKind).containsExactly("TOPIC_CONFIG_DRIFT");
        assertThat(explanation.getGapsList())
                .containsExactly(
                        "The configs of log are unknown: Muster's principal needs DESCRIBE_CONFIGS on internal topics.");
    }

    private static GroupExplanation explained(Topology topology, Map<String, Settings> existing) {
        return Explanations.withDrift(GroupExplanation.getDefaultInstance(), TopicDrift.of(topology, existing));
    }

    private static InternalTopic changelog(String name, int replicationFactor, Map<String, String> configs) {
        return new InternalTopic(name, 0, replicationFactor, new TreeMap<>(configs));
    }

    private static Topology withChangelogs(InternalTopic... changelogs) {
        return new Topology(
                0,
                List.of(new Subtopology(
                        "0", List.of("in"), List.of(), List.of(changelogs), List.of(), List.of(), List.of())));
    }
}
