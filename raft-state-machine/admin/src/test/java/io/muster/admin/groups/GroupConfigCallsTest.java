package io.muster.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.muster.admin.AdminNode;
import io.muster.admin.call.AbsentGroupRoom;
import io.muster.core.GroupStory;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.StreamsStoryScript;
import io.muster.rpc.proto.AdminWire.AlterGroupConfigsRequest;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse.Config;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client of node a reads and alters the configs of a group that the real core decides at node b. */
class GroupConfigCallsTest {
    private final StreamsStoryScript script = new StreamsStoryScript();
    private AdminNode a;
    private AdminNode b;
    private String limitedPrefix = "";

    @BeforeEach
    void start() throws IOException {
        b = new AdminNode("b", "b");
        a = new AdminNode("a", "b", b.peer());
        b.story = Optional.of(script.story());
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
    }

    @Test
    void unknownGroup_hasTheDefaultsOfBothTypes() {
        assertThat(describe())
                .allMatch(config -> !config.getSetOnGroup() && config.getValue().equals(config.getDefaultValue()))
                .extracting(Config::getName)
                .containsExactlyElementsOf(GroupConfigs.all());
    }

    @Test
    void streamsGroup_hasThoseOfItsType_andAllThatAreSetOnIt() {
        synchronized (script.story()) {
            var _ = script.play("""
                topology First 0 0(foo)
                > topics foo=2
                > config streams.num.standby.replicas=1
                > config consumer.assignor.offload.enable=false
                > join m1 First p1
                """);
        }

        assertThat(describe())
                .filteredOn(Config::getSetOnGroup)
                .extracting(Config::getName, Config::getValue, Config::getDefaultValue)
                .containsExactly(
                        tuple(GroupConfigs.CONSUMER_ASSIGNOR_OFFLOAD, "false", "true"),
                        tuple(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "1", "0"));
        assertThat(describe())
                .extracting(Config::getName)
                .contains(GroupConfigs.STREAMS_SESSION_TIMEOUT)
                .doesNotContain(GroupConfigs.CONSUMER_SESSION_TIMEOUT);
    }

    @Test
    void groupWithoutAnId_isRefused() {
        assertThatThrownBy(() -> a.stub().describeGroupConfigs(GroupRequest.getDefaultInstance()))
                .hasMessageContaining("INVALID_ARGUMENT");
    }

    @Test
    void alter_beforeTheFirstMember_setsAndDeletes() {
        alter("consumer.session.timeout.ms=50000", "streams.num.standby.replicas=1");
        alter("consumer.session.timeout.ms", "streams.rack.aware.assignment.tags=");

        assertThat(describe())
                .filteredOn(Config::getSetOnGroup)
                .extracting(Config::getName, Config::getValue)
                .containsExactly(
                        tuple(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "1"),
                        tuple(GroupConfigs.STREAMS_RACK_AWARE_TAGS, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.unknown=1, Unknown group config name",
        "consumer.unknown, Unknown group config name",
        "consumer.session.timeout.ms=soon, Not a number",
        "consumer.session.timeout.ms=1, must be in the range",
        "consumer.start.offset=added, needs feature level 13",
        "share.auto.offset.reset=earliest, The brokers keep others",
        "streams.num.standby.replicas=2, named more than once",
        "streams.num.standby.replicas, named more than once"
    })
    void alter_withOneInvalidChange_changesNothing(String change, String message) {
        synchronized (script.story()) {
            script.story().featureLevel(12);
        }

        assertThatThrownBy(() -> alter("streams.num.standby.replicas=1", change))
                .hasMessageContainingAll("INVALID_ARGUMENT", message);
        assertThat(describe()).noneMatch(Config::getSetOnGroup);
    }

    @Test
    void alter_withoutChanges_isRefused() {
        assertThatThrownBy(() -> alter()).hasMessageContaining("at least one config");
    }

    @Test
    void value_thatKafkasProtocolCannotCarry_isRefused() {
        String longest = "streams.rack.aware.assignment.tags=" + "x".repeat(Short.MAX_VALUE);
        alter(longest);

        assertThatThrownBy(() -> alter(longest + "x")).hasMessageContaining("STRING_BYTES");
    }

    @Test
    void prefixWithTooManyAbsentGroups_configuresNoOtherGroup_butMayChangeAndDelete() {
        String set = "streams.num.standby.replicas=1";
        limitedPrefix = GroupStory.GROUP;
        IntStream.range(1, AbsentGroupRoom.MAX_ABSENT_GROUPS).forEach(n -> b.absentWithConfigs.add(limitedPrefix + n));
        b.absentWithConfigs.add("of-another-team");
        alter(set);

        b.absentWithConfigs.add(limitedPrefix + 0);
        alter("streams.num.standby.replicas=2");
        alter("streams.num.standby.replicas");
        assertThatThrownBy(() -> alter(set)).hasMessageContainingAll("RESOURCE_EXHAUSTED", "1000 groups");
        assertThat(describe()).noneMatch(Config::getSetOnGroup);

        limitedPrefix = "";
        alter(set);
    }

    /** Sets each {@code name=value}, and deletes each bare name. */
    private void alter(String... changes) {
        AlterGroupConfigsRequest.Builder request = AlterGroupConfigsRequest.newBuilder()
                .setGroupId(GroupStory.GROUP)
                .setLimitedPrefix(limitedPrefix);
        for (String text : changes) {
            String[] parts = text.split("=", 2);
            var change = request.addChangesBuilder().setName(parts[0]);
            if (parts.length == 2) {
                change.setValue(parts[1]);
            }
        }
        var _ = a.stub().alterGroupConfigs(request.build());
    }

    private List<Config> describe() {
        return a.stub()
                .describeGroupConfigs(
                        GroupRequest.newBuilder().setGroupId(GroupStory.GROUP).build())
                .getConfigsList();
    }
}
