package io.muster.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.groups.output.ExplainOutput;
import io.muster.cli.groups.output.GroupTable;
import io.muster.cli.groups.output.RefusalOutput;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExplainCommandsTest {
    @Test
    void explanation_withAProblem_endsWithCode3_andLeavesTheCommandInOnePiece() {
        AdminWire.GroupExplanation.Builder explanation = AdminWire.GroupExplanation.newBuilder()
                .setGroupId("orders")
                .setType(AdminWire.GroupType.GROUP_TYPE_CONSUMER)
                .setState("STABLE")
                .setSummary("The group is stable.");
        explanation
                .addFindingsBuilder()
                .setKind("SILENT")
                .setSeverity(Finding.Severity.SEVERITY_PROBLEM)
                .setText("Member m is silent.")
                .setAdvice("Do not wait: muster members remove orders m");

        AdminOptions.Output shown = ExplainOutput.of(explanation.build());

        assertThat(shown.exitCode()).isEqualTo(3);
        assertThat(shown.text()).isEqualToNormalizingNewlines("""
      Problem: Member m is silent.
      Try:     Do not wait:
                 muster members remove orders m

      Group orders (consumer, Stable)
      The group is stable.""");
        assertThat(shown.json()).contains("\"severity\" : \"problem\"", "\"freeze\" : null");
    }

    @Test
    void explanation_beginsWithItsLines_andHasTheCauseBelow() {
        AdminWire.GroupExplanation.Builder explanation = AdminWire.GroupExplanation.newBuilder()
                .setGroupId("orders")
                .setState("STABLE")
                .addSummaryLines("One.")
                .addSummaryLines("Two.");
        explanation.addRebalancesBuilder().setCause("member m joined");

        assertThat(ExplainOutput.of(explanation.build()).text().lines())
                .startsWith("Group orders", "One.", "Two.", "")
                .anyMatch(line -> line.endsWith("member m joined"));
    }

    @Test
    void explanation_hasTheLoadInItsJson_ifItIsKnown() {
        AdminWire.GroupExplanation.Builder explanation =
                AdminWire.GroupExplanation.newBuilder().setState("STABLE");
        assertThat(ExplainOutput.of(explanation.build()).json()).contains("\"load\" : null");

        explanation.getLoadBuilder().setCapacityKnown(true).setMembersNeeded(3);

        assertThat(ExplainOutput.of(explanation.build()).json()).contains("\"membersNeeded\" : 3");
    }

    @Test
    void list_showsPauses() {
        AdminWire.GroupListing.Builder group =
                AdminWire.GroupListing.newBuilder().setState("STABLE");

        group.getHealthBuilder().setPaused(true);
        assertThat(GroupTable.of(List.of(group.build()))).endsWith("ok, partly paused");
        group.getHealthBuilder().setFullyPaused(true);
        assertThat(GroupTable.of(List.of(group.build()))).endsWith("ok, paused");
    }

    @Test
    void refusal_ofAClientWithControlCharactersInItsId_cannotControlTheTerminal() {
        AdminWire.Refusal.Builder refusal = AdminWire.Refusal.newBuilder()
                .setRequest("JoinGroup")
                .setError("E")
                .setCount(1);
        refusal.addClientsBuilder().setClientId("a" + (char) 27 + "[2J");

        assertThat(RefusalOutput.of("g", List.of(refusal.build())).text()).contains("JoinGroup: E, once", "a?[2J");
    }

    @Test
    void freeze_withABadDuration_isWrongUsage() {
        for (String duration : List.of("10", "0s", "25h", "soon")) {
            CommandRun.of("groups freeze g --admin 127.0.0.1:1 --for %s", duration)
                    .assertFailed(2, "--for must be a duration");
        }
    }
}
