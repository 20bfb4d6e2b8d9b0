package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.load.Layout;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A consumer group that is assigned by load, of which only the targets matter. */
final class PlannedGroup {
    private final ConsumerStoryScript script = new ConsumerStoryScript();

    PlannedGroup(String topics) {
        play("topics " + topics, "config consumer.load.balancing.enable=true");
    }

    GroupStory story() {
        return script.story();
    }

    /** Plays steps of a story, and returns what followed. */
    String play(String... steps) {
        return script.play("> " + String.join("\n> ", steps));
    }

    /** The first member sends a heartbeat, so that a target that is due is computed. */
    void assign() {
        play("beat " + story().group().typed().members().all().get(0).id());
    }

    /** The members confirm their assignments until the rebalance has ended. */
    void settle() {
        for (int round = 0; round < 4; round++) {
            story().decide(ConsumerGroup.of(story().group()).members().all().stream()
                    .map(member -> new ConsumerHeartbeat(
                            new MemberHeartbeat.Sender(
                                    GroupStory.GROUP,
                                    member.id(),
                                    member.epoch(),
                                    null,
                                    null,
                                    -1,
                                    member.profile().client(),
                                    1),
                            null,
                            null,
                            null,
                            member.current().assigned()))
                    .toList());
        }
        assertThat(story().group().typed().isReconciled()).isTrue();
    }

    Layout layout() {
        return story().snapshot().snapshot().layout();
    }

    void storeWeightsOf(LoadPlan plan) {
        OperatorCommand command = new OperatorCommand.BalanceLoad(
                GroupStory.GROUP, story().group().typed().groupEpoch(), new LoadPlan(plan.weights(), List.of()), "");
        assertThat(story().decide(List.of(command)).get(0).decision().replies())
                .allMatch(reply -> reply.response() instanceof Response.Done);
    }

    /** By the targets. Fails unless every partition has exactly one owner, which subscribes to it. */
    SortedMap<UnitId, String> owners() {
        ConsumerMembers members = ConsumerGroup.of(story().group()).members();
        SortedMap<UnitId, String> owners = new TreeMap<>();
        for (ConsumerMember member : members.all()) {
            member.assignments(story().group()).target().active().forEach((topic, number) -> {
                assertThat(members.subscribesTo(member.profile(), topic)).isTrue();
                assertThat(owners.put(new UnitId(topic, number), member.id())).isNull();
            });
        }
        assertThat(owners).hasSize((int) story().group().partitionCount());
        return owners;
    }

    int countOf(String memberId) {
        return Collections.frequency(owners().values(), memberId);
    }
}
