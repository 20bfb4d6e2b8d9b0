package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.muster.core.GroupStory;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.StreamsStoryScript;
import io.muster.rpc.proto.AdminWire.DescribeGroupConfigsResponse.Config;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client of node a reads the configs of a group that the real core decides at node b. */
class GroupConfigCallsTest {
    private final StreamsStoryScript script = new StreamsStoryScript();
    private AdminNode a;
    private AdminNode b;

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
            var unused = script.play("""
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

    private List<Config> describe() {
        return a.stub()
                .describeGroupConfigs(
                        GroupRequest.newBuilder().setGroupId(GroupStory.GROUP).build())
                .getConfigsList();
    }
}
