package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.GroupError;
import io.muster.core.value.classic.Migration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/**
 * Follows groups through the steps of their upgrades and downgrades, and checks what classic members receive. {@link OffsetChecks} shows
 * that a group is never in both worlds.
 */
public final class MigrationChecks {
    /** The steps of ADR 15. */
    public enum Step {
        FIRST_READING,
        INTERCEPTION,
        REMOVAL_UPSTREAM,
        CLAIM_AFTER_THE_REMOVAL,
        HANDING_BACK,
        LEAVE_OF_THE_CLAIM
    }

    /** The situations that a run must reach, besides a fault at each step. */
    public enum Reached {
        UPGRADES,
        UPGRADES_OF_A_REBALANCING_GROUP,
        UPGRADES_GIVEN_UP,
        DOWNGRADES,
        JOINS_OF_A_PLACEHOLDER,
        COMMITS_OF_CLASSIC_MEMBERS_UNDER_THE_CLAIM,
        COMMITS_OF_CLASSIC_MEMBERS_ON_THE_BROKERS
    }

    private final Map<String, Integer> seen = new HashMap<>();
    private final Map<String, Step> steps = new HashMap<>();
    private final Map<String, Migration.Stage> stages = new HashMap<>();
    private final SessionChecks sessions;
    private BiConsumer<String, Step> listener = (groupId, step) -> {};
    private boolean harmless;
    private int waits;
    private int endedWaits;

    MigrationChecks(SessionChecks sessions) {
        this.sessions = sessions;
        Stream.of(Reached.values()).forEach(situation -> seen.put(Checks.label(situation), 0));
        Stream.of(Step.values()).forEach(step -> seen.put(faultsAt(step), 0));
    }

    public Map<String, Integer> seen() {
        return seen;
    }

    /** The situations that a roll of a Streams application must reach. */
    public Map<String, Integer> seenOfStreams() {
        return Map.of("heartbeats of waiting instances", waits, "waits that ended", endedWaits);
    }

    public void count(Reached situation) {
        seen.merge(Checks.label(situation), 1, Integer::sum);
    }

    public void onEachStep(BiConsumer<String, Step> next) {
        listener = next;
    }

    void begins(String groupId, Step step) {
        if (steps.put(groupId, step) != step) {
            listener.accept(groupId, step);
        }
    }

    /** Counts a fault, if the group is still at this step. */
    public void struck(String groupId, Step step) {
        if (steps.get(groupId) == step) {
            seen.merge(faultsAt(step), 1, Integer::sum);
        }
    }

    /** A leader has asked for an operation upstream. */
    void started(String groupId, BrokerOperation operation) {
        if (operation instanceof BrokerOperation.AskGateways asked && !asked.intercepts()) {
            steps.remove(groupId);
            begins(groupId, Step.FIRST_READING);
        } else if (operation instanceof BrokerOperation.Leave && stageOf(groupId) == Migration.Stage.HANDING_BACK) {
            begins(groupId, Step.LEAVE_OF_THE_CLAIM);
        }
    }

    /** The stage in the newest applied state. */
    Migration.Stage stageOf(String groupId) {
        return stages.getOrDefault(groupId, Migration.Stage.NONE);
    }

    /** A record was applied for the first time. */
    void applied(String groupId, GroupRecord record) {
        if (record instanceof ConsumerGroupRecord.MigrationSet set) {
            stages.put(groupId, set.migration().stage());
            entered(groupId, set.migration().stage());
        } else if (record instanceof CommonRecord.GroupDeleted && stageOf(groupId) != Migration.Stage.NONE) {
            count(
                    stages.remove(groupId) == Migration.Stage.HANDING_BACK
                            ? Reached.DOWNGRADES
                            : Reached.UPGRADES_GIVEN_UP);
            steps.remove(groupId);
        }
    }

    private void entered(String groupId, Migration.Stage stage) {
        switch (stage) {
            case INTERCEPTING -> begins(groupId, Step.INTERCEPTION);
            case TAKING_OVER -> {
                sessions.mayReload(groupId); // The sessions of the converted members begin now.
                begins(groupId, Step.REMOVAL_UPSTREAM);
            }
            case HANDING_BACK -> begins(groupId, Step.HANDING_BACK);
            case NONE -> {
                count(Reached.UPGRADES);
                steps.remove(groupId);
            }
        }
    }

    /** From now on nothing goes wrong, and no classic member may be harmed. */
    public void expectNoHarm() {
        harmless = true;
    }

    /** A client has dropped its partitions without a last commit. */
    public void lostPartitions(String client) {
        assertThat(harmless)
                .as("%s loses its partitions though nothing went wrong", client)
                .isFalse();
    }

    /**
     * A client got an error that ends it. Faults excuse two: a predecessor's late join has fenced it, or the broker has refused it
     * because of other members.
     */
    public void ended(String client, Errors error) {
        boolean excused = error == Errors.FENCED_INSTANCE_ID || error == Errors.INCONSISTENT_GROUP_PROTOCOL;
        assertThat(excused && !harmless)
                .as("%s may be ended by %s", client, error)
                .isTrue();
    }

    /** While nothing goes wrong, no Streams instance is ended because of the classic ones. */
    void onResponse(MemberHeartbeat heartbeat, Response response) {
        GroupError error = response instanceof Response.Refused refused ? refused.error() : null;
        if (heartbeat.memberEpoch() == StreamsHeartbeat.WAITING_EPOCH) {
            waits += error == null ? 1 : 0;
            endedWaits += error == GroupError.FENCED_MEMBER_EPOCH ? 1 : 0;
        }
        assertThat(harmless
                        && heartbeat instanceof StreamsHeartbeat
                        && !heartbeat.leaves()
                        && error == GroupError.GROUP_ID_NOT_FOUND)
                .as("%s is answered with %s", heartbeat, response)
                .isFalse();
    }

    /** Muster itself never refuses the protocol of a classic consumer. A Streams group takes no classic members. */
    void onResponse(ClassicCommand command, Response response) {
        assertThat(response instanceof Response.Refused refused
                        && refused.error() == GroupError.INCONSISTENT_GROUP_PROTOCOL
                        && !(command instanceof ClassicCommand.Join join
                                && join.subscription().profile().protocols().contains("stream")))
                .as("%s is answered with %s", command, response)
                .isFalse();
    }

    public void onRemovalAtBroker(String groupId) {
        if (stageOf(groupId) == Migration.Stage.TAKING_OVER) {
            begins(groupId, Step.CLAIM_AFTER_THE_REMOVAL);
        }
    }

    private static String faultsAt(Step step) {
        return "faults during the " + Checks.label(step);
    }
}
