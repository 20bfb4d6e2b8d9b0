package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A drain of a host may name many members, as behind a proxy. */
class LargeDrainTest {
    private final ConsumerStoryScript script = new ConsumerStoryScript();

    @Test
    void membersThatAreRemovedTogether_changeTheirDrainOnce() {
        join(20);
        script.play("> drain - host=10.0.0.1");
        List<GroupCommand.MemberKey> allButOne = IntStream.range(1, 20)
                .mapToObj(number -> new GroupCommand.MemberKey("m" + number, ""))
                .toList();

        List<GroupStory.Scene> scenes =
                script.story().decide(List.of(new GroupCommand.RemoveMembers(GroupStory.GROUP, allButOne, true)));

        assertThat(scenes.get(0).decision().records())
                .filteredOn(CommonRecord.ConstraintSet.class::isInstance)
                .hasSize(1);
        assertThat(script.story().group().constraints().draining()).containsExactly("m0");
    }

    @Test
    void drain_pastTheLimit_isRefused() {
        join(ClientLimit.DRAIN_MEMBERS.max() + 1);

        assertThat(script.play("> drain - host=10.0.0.1")).contains("INVALID_REQUEST", "members in a drain");
        assertThat(script.play("> quietly leave m0\n> drain - host=10.0.0.1")).contains("Drain: done");
    }

    private void join(int members) {
        script.play(IntStream.range(0, members)
                .mapToObj(number -> "join m" + number + " topics=foo")
                .collect(Collectors.joining(" & ", "> quietly topics foo=1\n> quietly ", "")));
    }
}
