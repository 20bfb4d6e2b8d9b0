package io.muster.cli.groups.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import io.muster.cli.client.Json;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.RollBackTopologyResponse;
import io.muster.rpc.proto.AdminWire.TopologyDifference.Verdict;
import io.muster.rpc.proto.AdminWire.TopologyVersion;
import io.muster.rpc.proto.AdminWire.TopologyVersion.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopologyCommandTest {
    @Test
    void overview_inMidRoll_namesInstancesOnce_andQuotesTheGroupInItsCommand() {
        assertThat(TopologyText.overview(midRoll())).isEqualToNormalizingNewlines("""
            Group:   word count
            Policy:  compatible
            Version: 1, on 1 of 3 threads

            VERSION  STATE     SINCE  THREADS  ACTIVE TASKS  INSTANCES
            0        old       -      2        4             a at 10.0.0.1
            1        current   -      1        2             b? at 10.0.0.1
            2        proposed  -      0        0             -

            From version 1 to 2: needs approval
              change  A store is renamed.
              loss    Its state is left behind.
              accept  muster groups topology approve 'word count' 2

            INTERNAL TOPIC  CONFIG      IN THE TOPOLOGY  AT THE BROKERS
            log             segment.ms  1                2""");
    }

    @Test
    void overview_ofAVersionThatIsApprovedOrCurrent_asksForNoApproval() {
        GroupTopology.Builder topology = midRoll().toBuilder();

        topology.getVersionsBuilder(2).setApproved(true);
        assertThat(TopologyText.overview(topology.build()))
                .contains("1 to 2: approved")
                .doesNotContain("approval", "accept ");

        topology.getVersionsBuilder(2).setApproved(false).setState(State.STATE_CURRENT);
        assertThat(TopologyText.overview(topology.build()))
                .contains("1 to 2: approved")
                .doesNotContain("approval", "accept ");
        assertThat(TopologyText.differences(topology.build())).contains("1 to 2: needs approval");
    }

    @Test
    void rollback_namesWhatIsKeptOut() {
        RollBackTopologyResponse.Builder done =
                RollBackTopologyResponse.newBuilder().setCurrentVersion(0);

        assertThat(TopologyText.rolledBack("g", done.build())).endsWith("nothing to roll back.");
        assertThat(TopologyText.rolledBack("g", done.addRolledBackVersions(1).build()))
                .startsWith("Version 0 of group g is current. Version 1 is rolled back.");
    }

    @Test
    void json_tellsVersion0FromNoVersion() {
        assertThat(Json.write(TopologyJson.of(
                        midRoll().toBuilder().setCurrentVersion(0).build())))
                .contains("\"currentVersion\" : 0", "\"rolling\" : true", "\"verdict\" : \"NEEDS_APPROVAL\"");
        assertThat(Json.write(TopologyJson.of(GroupTopology.getDefaultInstance())))
                .contains("\"currentVersion\" : null", "\"rolling\" : false");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--admin 127.0.0.1:1                      | 2 | Missing required parameter",
                "g --diff 1 --admin 127.0.0.1:1           | 2 | --diff must be two versions",
                "approve g --admin 127.0.0.1:1            | 2 | VERSION",
                "approve g two --admin 127.0.0.1:1        | 2 | cannot read two",
                "g rollback 1 --admin 127.0.0.1:1         | 2 | must follow",
                "--admin 127.0.0.1:1 approve g 1          | 2 | must follow",
                "rollback g --admin 127.0.0.1:1           | 1 | cannot be reached",
                "g --diff 0,1 --admin 127.0.0.1:1         | 1 | cannot be reached",
                "--admin 127.0.0.1:1 -- rollback          | 1 | cannot be reached"
            })
    void arguments_areCheckedBeforeANodeIsAsked(String arguments, int exit, String error) {
        CommandRun.of("groups topology " + arguments).assertFailed(exit, error);
    }

    private static GroupTopology midRoll() {
        GroupTopology.Builder topology = GroupTopology.newBuilder()
                .setGroupId("word count")
                .setPolicy("compatible")
                .setCurrentVersion(1);
        topology.addVersionsBuilder()
                .setState(State.STATE_OLD)
                .addMembers(thread("a", 1))
                .addMembers(thread("a", 2));
        topology.addVersionsBuilder()
                .setVersion(1)
                .setState(State.STATE_CURRENT)
                .addMembers(thread("b" + (char) 27, 1));
        topology.addVersionsBuilder().setVersion(2).setState(State.STATE_PROPOSED);
        topology.addDifferencesBuilder()
                .setFromVersion(1)
                .setToVersion(2)
                .setVerdict(Verdict.VERDICT_NEEDS_APPROVAL)
                .addChanges("A store is renamed.")
                .addLosses("Its state is left behind.");
        topology.addDriftBuilder()
                .setTopic("log")
                .setConfig("segment.ms")
                .setWanted("1")
                .setActual("2");
        return topology.build();
    }

    private static TopologyVersion.Member.Builder thread(String instance, int number) {
        return TopologyVersion.Member.newBuilder()
                .setProcessId(instance)
                .setClientId(instance + "-StreamThread-" + number + "-consumer")
                .setClientHost("/10.0.0.1")
                .setActiveTasks(2);
    }
}
