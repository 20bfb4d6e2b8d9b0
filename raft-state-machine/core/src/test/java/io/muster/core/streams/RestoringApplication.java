package io.muster.core.streams;

import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Stream threads that restore their copies bit by bit, and report offsets as Kafka Streams 4.4 does. Subtopology 0 has state, and
 * subtopology 1 has none.
 */
final class RestoringApplication {
    static final int PARTITIONS = 6;
    private static final long END = 1_000_000;
    private static final Topology TOPOLOGY = TopologyNotation.parse(0, "0(foo +log) 1(bar)");

    final GroupStory story = new GroupStory();
    final TreeMap<String, Member> members = new TreeMap<>();

    /** The numbers of the tasks whose copies make no progress. */
    final Set<Integer> stalled = new HashSet<>();

    /** For each task that started without its state, its number and member. */
    final Map<Integer, String> coldStarts = new TreeMap<>();

    private final Random random;
    private final boolean isPersistent;
    private final boolean reports;
    private int processes;

    /** A stream thread. */
    static final class Member {
        final String id;
        final String process;

        /** Offsets by task number. The threads of a process share what is on disk. */
        final Map<Integer, Long> state;

        int epoch;
        TaskAssignment tasks = TaskAssignment.EMPTY;

        Member(String id, String process, Map<Integer, Long> state) {
            this.id = id;
            this.process = process;
            this.state = state;
        }

        boolean isCaughtUp(int task) {
            return state.getOrDefault(task, 0L) == END;
        }
    }

    RestoringApplication(Random random, boolean isPersistent, boolean reports) {
        this.random = random;
        this.isPersistent = isPersistent;
        this.reports = reports;
        List.of("foo", "bar", "log").forEach(topic -> story.topic(topic, PARTITIONS));
    }

    /** Returns the new process's id. */
    String start(int threads) {
        String process = "p" + processes++;
        Map<Integer, Long> disk = new TreeMap<>();
        List<Command> joins = new ArrayList<>();
        for (int thread = 1; thread <= threads; thread++) {
            Member member = new Member(process + "-" + thread, process, isPersistent ? disk : new TreeMap<>());
            members.put(member.id, member);
            joins.add(heartbeat(member));
        }
        receive(story.decide(joins));
        return process;
    }

    /** As {@code KafkaStreams.addStreamThread}. */
    Member addThread(String process) {
        List<Member> others = threadsOf(process);
        Member member = new Member(
                process + "-" + (others.size() + 1), process, isPersistent ? others.get(0).state : new TreeMap<>());
        members.put(member.id, member);
        send(heartbeat(member));
        return member;
    }

    void stop(String process) {
        List<Member> leaving = threadsOf(process);
        leaving.forEach(member -> members.remove(member.id));
        receive(story.decide(leaving.stream()
                .map(member -> StreamsApplication.leave(member.id))
                .toList()));
    }

    List<Member> threadsOf(String process) {
        return members.values().stream()
                .filter(member -> member.process.equals(process))
                .toList();
    }

    Member member(String id) {
        return Objects.requireNonNull(members.get(id));
    }

    /** Deletes the state that no thread uses, as Kafka Streams does after a while. */
    void cleanUp() {
        for (Member member : members.values()) {
            member.state
                    .keySet()
                    .removeIf(task -> threadsOf(member.process).stream()
                            .noneMatch(thread -> thread.tasks.all().contains("0", task)));
        }
        tick();
    }

    /** Ten seconds with a heartbeat of each member, and one more after each new assignment. */
    void tick() {
        receive(story.pass(10_000));
        for (Member member : members.values()) {
            member.tasks.standby().plus(member.tasks.warmup()).forEach((id, task) -> {
                long restored = stalled.contains(task) ? 0 : END / (1 + random.nextInt(4));
                member.state.put(task, Math.min(END, member.state.getOrDefault(task, 0L) + restored));
            });
            TaskAssignment had;
            do {
                had = member.tasks;
                send(heartbeat(member));
            } while (!had.equals(member.tasks));
        }
        if (random.nextBoolean()) {
            send(new StreamsCommand.EndOffsetsRead(
                    GroupStory.GROUP,
                    IntStream.range(0, PARTITIONS)
                            .mapToObj(task -> new StreamsCommand.PartitionEnd("log", task, END))
                            .toList()));
        }
    }

    void sendHeartbeat(String id) {
        send(heartbeat(member(id)));
    }

    void send(Command command) {
        receive(story.decide(List.of(command)));
    }

    private StreamsHeartbeat heartbeat(Member member) {
        boolean joins = member.epoch == 0;
        List<TaskOffset> offsets = new ArrayList<>();
        List<TaskOffset> ends = new ArrayList<>();
        member.state.forEach((task, offset) -> {
            if (!member.tasks.active().contains("0", task)) {
                offsets.add(new TaskOffset("0", task, offset));
                if (member.tasks.all().contains("0", task)) {
                    ends.add(new TaskOffset("0", task, END));
                }
            }
        });
        return new StreamsHeartbeat(
                StreamsApplication.sender(member.id, member.epoch),
                0,
                joins ? TOPOLOGY : null,
                new OwnedTasks(member.tasks.active(), member.tasks.standby(), member.tasks.warmup()),
                joins ? new ProcessDetails(member.process, null, new TreeMap<>()) : ProcessDetails.UNCHANGED,
                reports ? new OffsetReport(offsets, ends) : OffsetReport.UNCHANGED,
                false);
    }

    private void receive(List<GroupStory.Scene> scenes) {
        scenes.stream().flatMap(scene -> scene.decision().replies().stream()).forEach(reply -> {
            if (reply.response() instanceof Response.Refused refused) {
                throw new AssertionError(refused);
            }
            if (reply.response() instanceof Response.StreamsHeartbeatResponse answer && answer.memberEpoch() >= 0) {
                Member member = member(answer.memberId());
                member.epoch = answer.memberEpoch();
                take(member, Objects.requireNonNullElse(answer.assignment(), member.tasks));
            }
        });
    }

    private void take(Member member, TaskAssignment tasks) {
        member.tasks = tasks;
        tasks.active().forEach((id, task) -> {
            if (id.equals("0") && !member.isCaughtUp(task)) {
                coldStarts.put(task, member.id);
                member.state.put(task, END);
            }
        });
        if (!isPersistent) {
            member.state.keySet().removeIf(task -> !tasks.all().contains("0", task));
        }
    }

    Map<String, Partitions<String>> active() {
        Map<String, Partitions<String>> active = new HashMap<>();
        members.forEach((id, member) -> active.put(id, member.tasks.active()));
        return active;
    }
}
