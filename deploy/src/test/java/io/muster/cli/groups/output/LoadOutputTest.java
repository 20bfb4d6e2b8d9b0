package io.muster.cli.groups.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import io.muster.rpc.proto.AdminWire.WhatIfRequest;
import io.muster.rpc.proto.AdminWire.WhatIfResponse;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class LoadOutputTest {
    private static final WhatIfRequest BY_LOAD =
            WhatIfRequest.newBuilder().setByLoad(true).build();

    @Test
    void load_tellsAMeasuredCapacityFromALowerBound() throws IOException {
        Output shown = LoadOutput.of(
                "g", skewed().setCapacityKnown(true).setMembersNeeded(3).build());

        assertThat(shown.text()).isEqualToNormalizingNewlines("""
            MEMBER  CLIENT  STATE       RATE/S  CAPACITY/S  BUSY  BACKLOG  RATE/S THEN  BUSY THEN
            m1      one     overloaded  60      40          150%  900      30           75%
            m2      -       keeps up    2.5     >=2.5       -     0        33           -

            MOVE   FROM      TO
            foo-1  one (m1)  m2

            Moving would help.

            Assigned by load: no
            Members needed:   3, if assigned by load""");
        assertThat(json(shown).at("/members/0/capacity").asInt()).isEqualTo(40);
        assertThat(json(shown).at("/members/1/capacity").isNull()).isTrue();
        assertThat(json(shown).get("membersNeeded").asInt()).isEqualTo(3);
    }

    @Test
    void membersNeeded_withoutACapacity_isNotCalledAMeasurement() {
        assertThat(LoadOutput.of("g", skewed().setMembersNeeded(1).build()).text())
                .contains("1, a size to try and not a measurement");
        assertThat(LoadOutput.of("g", skewed().setMembersNeeded(2).build()).text())
                .contains("2, the present size and not a measurement");
    }

    @Test
    void capacityKnown_doesNotFollowFromTheNumber() throws IOException {
        GroupHealth.Builder health =
                GroupHealth.newBuilder().setMembersNeeded(3).setCapacityKnown(false);

        assertThat(json(new Output("", HealthJson.of(health.build())))
                        .get("capacityKnown")
                        .asBoolean())
                .isFalse();
        assertThat(json(new Output(
                                "", HealthJson.of(health.setCapacityKnown(true).build())))
                        .get("capacityKnown")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void load_saysWhatItDoesNotKnowOrShow() throws IOException {
        Output shown = LoadOutput.of(
                "g", skewed().setVerdictValue(99).setOmittedMembers(7).build());

        assertThat(shown.text()).contains("Members needed:   not known yet", "Not listed: 7 less busy");
        assertThat(json(shown).get("membersNeeded").isNull()).isTrue();
    }

    @Test
    void groupWithoutLoad_getsTheReason_andTheSameKeys() throws IOException {
        GroupDetails.Builder group = GroupDetails.newBuilder().setGroupId("g").setLeaderId("n1");
        assertThat(LoadOutput.unknown(group.build()).text()).contains("it has no members");

        group.addMembersBuilder();
        Output shown = LoadOutput.unknown(group.build());

        assertThat(json(shown).get("text").asText()).contains("not been sampled yet", "n1 does not measure it");
        assertThat(json(shown).fieldNames())
                .toIterable()
                .containsExactlyElementsOf(json(LoadOutput.of("g", skewed().build()))::fieldNames);
    }

    @Test
    void whatIf_byLoad_showsTheRates() throws IOException {
        Output shown = WhatIfOutput.of(
                BY_LOAD,
                WhatIfResponse.newBuilder().setByLoad(true).setLoad(skewed()).build());

        assertThat(shown.text()).contains("150%", "75%", "foo-1");
        assertThat(json(shown).at("/load/members/0/rateAfter").asInt()).isEqualTo(30);
    }

    private static GroupLoad.Builder skewed() {
        GroupLoad.Builder load = GroupLoad.newBuilder().setText("Moving would help.");
        load.addMembersBuilder()
                .setMemberId("m1")
                .setClientId("one")
                .setState(GroupLoad.Member.State.STATE_OVERLOADED)
                .setRate(60)
                .setRateAfter(30)
                .setCapacity(40)
                .setBacklog(900);
        load.addMembersBuilder()
                .setMemberId("m2")
                .setState(GroupLoad.Member.State.STATE_KEEPS_UP)
                .setRate(2.5)
                .setRateAfter(32.5)
                .setHandled(2.5);
        load.addMovesBuilder().setName("foo-1").setFromMemberId("m1").setToMemberId("m2");
        return load;
    }

    private static JsonNode json(Output shown) throws IOException {
        return new ObjectMapper().readTree(shown.json());
    }
}
