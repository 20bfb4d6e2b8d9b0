package io.muster.admin.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.HistoryEntry;
import io.muster.core.value.HistoryEntry.Reason;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What does not come from a group's own state. The golden stories named {@code explain-*} have the rest. */
final class ExplanationsTest {
    private static final long NOW_MILLIS = 10_000_000;
    private static final GroupExplanation PLAIN = GroupExplanation.newBuilder()
            .setGroupId("g")
            .setObservedAtMillis(NOW_MILLIS)
            .build();

    @Test
    void lag_ofOneMember_namesItsWorstPartition() {
        assertThat(findingsOf(50_000, 10, 20, 30, 0, 40))
                .extracting(Finding::getText)
                .containsExactly(
                        "Member m0 (c) is 50,010 records behind, mostly on t-0. A typical member is 50 records behind.");
    }

    @Test
    void lag_ofAllMembers_blamesNobody() {
        assertThat(findingsOf(5_000, 5_000, 4_000, 4_000))
                .extracting(Finding::getKind)
                .containsExactly("GROUP_LAG");
        assertThat(findingsOf(500, 0, 0, 0)).isEmpty();
    }

    @Test
    void refusals_thatAreOldOrRoutine_areListedWithoutAFinding() {
        List<AdminWire.Refusal> refusals = List.of(
                refusal("NOT_COORDINATOR", 0),
                refusal("GROUP_AUTHORIZATION_FAILED", 2_000),
                refusal("FENCED_INSTANCE_ID", 3_600_000));

        GroupExplanation explanation = Explanations.withRefusals(PLAIN, refusals);

        assertThat(explanation.getRefusalsList()).isEqualTo(refusals);
        assertThat(explanation.getFindingsList())
                .extracting(Finding::getText)
                .containsExactly("Client c at 10.0.0.1 got GROUP_AUTHORIZATION_FAILED for OffsetCommit 2 s ago.");
    }

    @Test
    void refusedTopology_isReportedByItsReason_untilAMemberBringsANewOne() {
        AdminWire.Refusal.Builder refusal = refusal("STREAMS_INVALID_TOPOLOGY_EPOCH", 2_000).toBuilder();
        refusal.getClientsBuilder(0).setMessage("It needs approval. What differs from version 0: changel...");
        GroupExplanation.Builder group = PLAIN.toBuilder();
        AdminWire.GroupHistoryEntry.Builder change = group.addRebalancesBuilder()
                .addEntriesBuilder()
                .setReason("TOPOLOGY_CHANGED")
                .setMemberId("m");

        change.setAtMillis(NOW_MILLIS - 3_000);
        assertThat(Explanations.withRefusals(group.build(), List.of(refusal.build()))
                        .getFindingsList())
                .singleElement()
                .satisfies(finding -> assertThat(finding.getText()).endsWith("2 s ago. It needs approval."));

        change.setAtMillis(NOW_MILLIS - 1_000);
        assertThat(Explanations.withRefusals(group.build(), List.of(refusal.build()))
                        .getFindingsList())
                .isEmpty();
    }

    @Test
    void history_fromBeforeLevel5_givesRebalancesWithoutADuration() {
        List<HistoryEntry> history = List.of(
                new HistoryEntry(1, 100, 2, Reason.JOINED, "a", ""),
                new HistoryEntry(2, 200, 3, Reason.JOINED, "b", ""),
                new HistoryEntry(3, 300, 4, Reason.LEFT, "a", "", HistoryEntry.Ending.OPEN, Optional.empty()));

        assertThat(Rebalances.of(history, 1_000))
                .extracting(each -> each.getOutcome() + " " + each.getDurationMillis())
                .containsExactly("OUTCOME_NOT_RECORDED 0", "OUTCOME_NOT_RECORDED 0", "OUTCOME_UNDER_WAY 700");
    }

    @Test
    void docs_nameEveryKindOfFinding() throws IOException {
        assertThat(Files.readString(Path.of("..", "docs", "groups.md")))
                .contains(Stream.of(FindingKind.values())
                        .map(kind -> "`" + kind + "`")
                        .toList());
    }

    /** Each member has two partitions. */
    private static List<Finding> findingsOf(long... lags) {
        AdminWire.GroupLagResponse.Builder lag = AdminWire.GroupLagResponse.newBuilder();
        for (int partition = 0; partition < lags.length; partition++) {
            lag.addPartitionsBuilder()
                    .setTopic("t")
                    .setPartition(partition)
                    .setLag(lags[partition])
                    .setMemberId("m" + partition / 2)
                    .setClientId("c");
            lag.setTotalLag(lag.getTotalLag() + lags[partition]);
        }
        return Explanations.withLag(PLAIN, lag.build()).getFindingsList();
    }

    private static AdminWire.Refusal refusal(String error, long agoMillis) {
        return AdminWire.Refusal.newBuilder()
                .setRequest("OffsetCommit")
                .setError(error)
                .setCount(1)
                .setLastAtMillis(NOW_MILLIS - agoMillis)
                .addClients(
                        AdminWire.Refusal.Client.newBuilder().setClientId("c").setClientHost("/10.0.0.1"))
                .build();
    }
}
