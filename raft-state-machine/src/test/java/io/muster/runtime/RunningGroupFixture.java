package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.MemberRequest.Connection;
import io.muster.core.message.Response;
import io.muster.core.value.CoordinatorConfig;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;

/** A shard with scripted claims, on which the group "g" runs. Each group starts with the member "m", which owns three partitions. */
abstract class RunningGroupFixture {
    static final CoordinatorConfig CONFIG = CoordinatorConfig.defaults("test");

    final Defects defects = new Defects();
    final ShardFixture shard = newShard();
    final ScriptedOperations claims = shard.scriptClaims();

    /** Of "m", in every group. */
    int epoch;

    private int admissions;

    ShardFixture newShard() {
        return new ShardFixture(CONFIG, defects);
    }

    @BeforeEach
    void startGroup() {
        shard.lead();
        epoch = shard.joined("g", "m").memberEpoch();
        shard.run(100);
    }

    /** These sort before "g", in their order. */
    static List<String> groupIds(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "a" + (1_000 + number))
                .toList();
    }

    void failOver() {
        shard.leader().leaderLost();
        shard.lead();
    }

    /** From now on, the first decision on each group's requests takes so long. */
    void takeForEachGroup(long millis) {
        Set<String> decided = new HashSet<>();
        defects.failOnBatch(commands -> {
            if (!commands.isEmpty() && decided.add(commands.get(0).groupId())) {
                shard.work(millis);
            }
            return false;
        });
    }

    /** Submits, and lets the shard do what it can at once. */
    CompletableFuture<Response> submit(Command command) {
        CompletableFuture<Response> answer = shard.leader().submit(command);
        shard.run(5);
        return answer;
    }

    CommitCommand.Admit commit(String groupId, String connection, int... partitions) {
        return commit(groupId, connection, new CommitCommand.Committer("m", "", epoch), partitions);
    }

    CommitCommand.Admit commit(
            String groupId, String connection, CommitCommand.Committer committer, int... partitions) {
        return new CommitCommand.Admit(
                groupId,
                "admission-" + admissions++,
                Connection.justOpened(connection),
                committer,
                committer.transactionalId().isEmpty() ? CommitCommand.Kind.PLAIN : CommitCommand.Kind.TRANSACTIONAL,
                9,
                Arrays.stream(partitions)
                        .mapToObj(index -> new TopicPartition("orders", index))
                        .collect(Collectors.toSet()));
    }

    void admit(CommitCommand.Admit commit) {
        assertAdmitted(submit(commit));
    }

    void settle(CommitCommand.Admit commit) {
        assertThat(submit(new CommitCommand.Settled(commit.groupId(), commit.admissionId(), false)))
                .isDone();
    }

    void admitAndSettle(CommitCommand.Admit commit) {
        admit(commit);
        settle(commit);
    }

    /** How many commands were decided on. */
    long decided() {
        return shard.leader().counters().get(Count.COMMANDS);
    }

    static void assertAdmitted(CompletableFuture<Response> answer) {
        assertThat(answer.getNow(null)).isInstanceOf(Response.CommitAdmitted.class);
    }
}
