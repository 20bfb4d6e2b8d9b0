package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.topology.TopologyDifference.Verdict;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.TimerKey;
import io.muster.core.versions.TopologyOverview;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Deploys that overlap or fail, so that three versions are involved. */
class SuccessiveVersionsTest {
    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);

    @Test
    void sourceReplacedInTwoSteps_needsApproval_whileTheFirstVersionRuns() {
        join("first", "0(a b)");
        join("second", "0(a)");

        assertThat(((Response.Refused) join("third", "0(a c)")).message())
                .contains("version 0, which still runs", "the position in b does not carry over", "approve g 2");
        assertThat(overview().difference(1, 2).orElseThrow().verdict()).isEqualTo(Verdict.NEEDS_APPROVAL);

        group.decide(StreamsApplication.leave("first"));
        join("third", "0(a c)");
        assertThat(overview().current()).hasValue(2);
    }

    @Test
    void compatibleFix_inAnApprovedRoll_needsNoSecondApproval() {
        join("first", "0(a +count)");
        join("second", "0(a +total)");
        group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, 1));
        join("second", "0(a +total)");

        join("third", "0(a +total +sum)");

        assertThat(overview().current()).hasValue(2);
    }

    @Test
    void approvedLoss_doesNotCoverAnotherLossOfTheFirstVersion() {
        join("first", "0(a b +count)");
        join("second", "0(a +total)");
        group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, 1));
        join("second", "0(a +total)");

        assertThat(((Response.Refused) join("third", "0(a c +total)")).message())
                .contains("the position in b does not carry over");
    }

    @Test
    void approval_ofAnOldVersionThatStillRuns_isRefused() {
        join("first", "0(a)");
        join("second", "0(a b)");

        Response response = group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, 0));

        assertThat(((Response.Refused) response).message()).contains("Roll back to make it current");
    }

    @Test
    void rollBack_ofTheDeployAfterAFailedCanary_goesToTheFirstVersion() {
        join("first", "0(a)");
        failCanary("0(a b)");
        join("second", "0(a c)");

        rollBack();

        assertThat(overview().current()).hasValue(0);
    }

    @Test
    void rollBack_toANamedVersion_alsoKeepsAFailedCanaryOut() {
        join("first", "0(a)");
        join("second", "0(a b)");
        failCanary("0(a b c)");

        rollBackTo(0);

        assertThat(((Response.Refused) join("canary", "0(a b c)")).message()).contains("rolled it back");
    }

    @Test
    void rollBack_neverChoosesAVersionThatWasRolledBack() {
        join("first", "0(a)");
        join("second", "0(a b)");
        rollBack();
        rollBackTo(1);

        assertThat(rollBack()).isInstanceOf(Response.Refused.class);
        assertThat(overview().current()).hasValue(1);
    }

    @Test
    void rollBack_afterTwoFailedCanaries_neverGoesToTheFirstCanary() {
        join("first", "0(a)");
        failCanary("0(a b)");
        failCanary("0(a c)");

        assertThat(rollBack()).isEqualTo(new Response.Done());
        assertThat(rollBack()).isInstanceOf(Response.Refused.class);
        assertThat(overview().current()).hasValue(0);
    }

    @Test
    void rollBack_followsTheOrderOfTheDeploys_notOfTheNumbers() {
        join("first", "0(a +s)");
        join("refused", "0(a b +t)");
        join("second", "0(a b +s)");
        group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, 1));
        join("third", "0(a b +t)");

        rollBack();
        assertThat(overview().current()).hasValue(2);
        rollBack();
        assertThat(overview().current()).hasValue(0);
    }

    @Test
    void firstJoin_afterARollBack_isNotSaidToHaveOtherConfigs() {
        join("first", "0(a +s@1)");
        join("second", "0(a b +s@1)");
        group.decide(StreamsApplication.leave("first"));
        rollBack();
        long entries = group.group().history().nextSequence();

        join("again", "0(a +s@1)");

        assertThat(group.group().history().nextSequence()).as("only the join").isEqualTo(entries + 1);
    }

    private void failCanary(String subtopologies) {
        join("canary", subtopologies);
        group.decide(StreamsApplication.leave("canary"));
        group.decide(new InternalCommand.TimerFired(
                MeteredGroup.GROUP,
                new TimerKey(TimerKey.Kind.TOPOLOGY_ROLLBACK, ""),
                overview().current().orElseThrow()));
    }

    private Response rollBack() {
        return group.decide(new OperatorCommand.RollBackTopology(MeteredGroup.GROUP, OptionalInt.empty()));
    }

    private void rollBackTo(int version) {
        assertThat(group.decide(new OperatorCommand.RollBackTopology(MeteredGroup.GROUP, OptionalInt.of(version))))
                .isEqualTo(new Response.Done());
    }

    private Response join(String memberId, String subtopologies) {
        return application.deploy(memberId, subtopologies);
    }

    private TopologyOverview overview() {
        return TopologyOverview.of(group.group(), CoordinatorConfig.defaults("blue"))
                .orElseThrow();
    }
}
