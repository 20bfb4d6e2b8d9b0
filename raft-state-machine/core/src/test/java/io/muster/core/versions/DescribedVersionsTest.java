package io.muster.core.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.streams.StreamsApplication;
import io.muster.core.streams.TopologyNotation;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.topology.Topology;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which joins the approval of a description lets through. */
class DescribedVersionsTest {
    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);

    @BeforeEach
    void start() {
        join("first", "0(a +s)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0(a +t)          | 0(a +t)          | 1
            0(a +t)          | 0(a)             | 1
            0(a +t)          | 0(a +a)          | 1
            0(a +t)          | 0(a +u)          | 0
            0(a +t)          | 0(a b +t)        | 0
            0(a +t)          | 1(a +t)          | 0
            0(a +t) 1(b)     | 0(a +t)          | 0
            0(a +t) 1(b)     | 0(a +t >b) 1(b)  | 0
            0(a +s +t)       | 0(a +t)          | 0
            """)
    void join_becomesCurrentOnlyIfItFitsTheDescription(String described, String sent, int current) {
        approve(described);

        join("second", sent);

        assertThat(versions().current()).hasValue(current);
    }

    @Test
    void firstJoinThatFits_usesUpTheApproval() {
        approve("0(a +t)");
        join("second", "0(a +t)");

        assertThat(join("third", "0(a)")).isInstanceOf(Response.Refused.class);
    }

    @Test
    void firstJoinThatFits_suppliesTheVersionsTopology() {
        approve("0(a +t)");

        join("second", "0(a)");

        assertThat(versions().find(1).orElseThrow().topology()).isEqualTo(TopologyNotation.parse(1, "0(a)"));
    }

    @Test
    void oldVersion_thatFitsADescription_keepsItsNumber() {
        join("first", "0(a +s +t)");
        approve("0(a +s +u)");

        join("second", "0(a +s)");

        assertThat(versions().byNumber()).containsOnlyKeys(0, 1, 2);
        assertThat(versions().current()).hasValue(1);
    }

    @Test
    void description_forClientsThatSendTopologyEpochs_isRefused() {
        Topology numbered = TopologyNotation.parse(1, "0(a +s)");
        group.decide(StreamsApplication.join("first", numbered));

        Response response = group.decide(new OperatorCommand.ApproveDescribedTopology(MeteredGroup.GROUP, numbered));

        assertThat(((Response.Refused) response).message()).contains("topology epochs of their own");
    }

    @Test
    void proposal_thatFitsALaterDescription_takesItsPlace() {
        join("second", "0(a)");
        approve("0(a +t)");

        join("second", "0(a)");

        assertThat(versions().current()).hasValue(2);
        assertThat(versions().byNumber()).containsOnlyKeys(0, 2);
    }

    @Test
    void approvalOfAProposal_coversNoOtherTopology() {
        join("second", "0(a +t)");
        group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, 1));

        assertThat(join("third", "0(a)")).isInstanceOf(Response.Refused.class);
    }

    private void approve(String subtopologies) {
        Topology described = TopologyNotation.parse(0, subtopologies);
        assertThat(group.decide(new OperatorCommand.ApproveDescribedTopology(MeteredGroup.GROUP, described)))
                .isEqualTo(new Response.Done());
    }

    private Response join(String memberId, String subtopologies) {
        return application.deploy(memberId, subtopologies);
    }

    private TopologyVersions versions() {
        return VersionedGroup.of(group.group()).topologies().versions();
    }
}
