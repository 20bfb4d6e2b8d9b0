package io.muster.core.assignor.task;

import io.muster.core.assignor.task.MemberSlot.ProcessSlot;
import io.muster.core.assignor.task.TaskAssignor.Member;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.collection.PartitionsBuilder;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An assignment under construction. Wherever order affects the result, it is by id.
 *
 * <p>A task may have an owner and run elsewhere for the time being, until the owner's copy is ready.
 */
final class TaskPlan {
    final TaskTable table;
    final RackTags tags;
    final List<MemberSlot> members = new ArrayList<>();
    final List<ProcessSlot> processes = new ArrayList<>();
    private final @Nullable MemberSlot[] owner;
    private final @Nullable MemberSlot[] runner;
    private final @Nullable MemberSlot[] warmup;
    private final MemberSlot[][] standbys;
    private @Nullable ProcessesByLoad byLoad;

    TaskPlan(Tasks tasks) {
        table = new TaskTable(tasks.subtopologies());
        tags = new RackTags(
                tasks.copies().standbys() == 0 ? List.of() : tasks.copies().rackAwareTags());
        owner = new MemberSlot[table.size()];
        runner = new MemberSlot[table.size()];
        warmup = new MemberSlot[table.size()];
        standbys = new MemberSlot[table.size()][0];
        TreeMap<String, ProcessSlot> byProcess = new TreeMap<>();
        tasks.members().forEach((id, member) -> {
            ProcessSlot host = byProcess.computeIfAbsent(member.processId(), process -> newProcess(member));
            members.add(new MemberSlot(members.size(), id, member, host));
            if (member.takesNew()) {
                tags.open(host.location);
            }
        });
    }

    private ProcessSlot newProcess(Member member) {
        ProcessSlot host = new ProcessSlot(processes.size(), tags.locate(member.clientTags()));
        processes.add(host);
        return host;
    }

    @Nullable
    MemberSlot owner(int task) {
        return owner[task];
    }

    int standbyCount(int task) {
        return standbys[task].length;
    }

    /** One of the members that got a standby copy. */
    MemberSlot standby(int task, int place) {
        return standbys[task][place];
    }

    MemberSlot requireOwner(int task) {
        return Objects.requireNonNull(owner[task]);
    }

    /** Gives a task that has no owner to a member that runs it. */
    void giveActive(MemberSlot slot, int task) {
        owner[task] = slot;
        runner[task] = slot;
        shift(slot, 1);
    }

    /** Lets a member other than the owner run the task for the time being, and counts it towards that member's load. */
    void runElsewhere(int task, MemberSlot running) {
        runner[task] = running;
        shift(requireOwner(task), -1);
        shift(running, 1);
    }

    /** Makes a copy ready while a member of another process runs the task. */
    void warmUp(int task, MemberSlot slot) {
        warmup[task] = slot;
    }

    void giveStandby(MemberSlot slot, int task) {
        int place = standbys[task].length;
        standbys[task] = Arrays.copyOf(standbys[task], place + 1);
        standbys[task][place] = slot;
        shift(slot, 1);
    }

    void moveStandby(int task, int place, MemberSlot to) {
        shift(standbys[task][place], -1);
        standbys[task][place] = to;
        shift(to, 1);
    }

    /** Whether the process has a copy of the task already, whatever its role. */
    boolean hasCopy(ProcessSlot host, int task) {
        if (isOn(host, runner[task]) || isOn(host, warmup[task])) {
            return true;
        }
        for (MemberSlot slot : standbys[task]) {
            if (slot.process == host) {
                return true;
            }
        }
        return false;
    }

    /** The processes that have a copy of the task. */
    List<ProcessSlot> holders(int task) {
        List<ProcessSlot> holders = new ArrayList<>(standbys[task].length + 2);
        MemberSlot running = runner[task];
        if (running != null) {
            holders.add(running.process);
        }
        MemberSlot warming = warmup[task];
        if (warming != null) {
            holders.add(warming.process);
        }
        for (MemberSlot slot : standbys[task]) {
            holders.add(slot.process);
        }
        return holders;
    }

    private static boolean isOn(ProcessSlot host, @Nullable MemberSlot slot) {
        return slot != null && slot.process == host;
    }

    /** The processes that take new tasks, the least loaded first. */
    private ProcessesByLoad processesByLoad() {
        ProcessesByLoad ordered = byLoad;
        if (ordered == null) {
            ordered = new ProcessesByLoad(tags.locationCount());
            for (ProcessSlot host : processes) {
                if (host.hasEligibleMembers()) {
                    ordered.add(host);
                }
            }
            byLoad = ordered;
        }
        return ordered;
    }

    /** The least loaded member that takes new tasks. */
    Optional<MemberSlot> leastLoaded() {
        return processesByLoad().first().map(host -> host.eligibleMembers().first());
    }

    /** The load of {@link #leastLoaded}; the highest integer if there is none. */
    int leastLoad() {
        return processesByLoad().leastLoad();
    }

    /** The least loaded member of the first process that has no copy of the task, and differs from the others in enough tags. */
    Optional<MemberSlot> leastLoadedWithout(int task, List<ProcessSlot> others, int minDifference) {
        return processesByLoad()
                .first(
                        location -> minDifference == 0 || tags.difference(location, others) >= minDifference,
                        host -> !hasCopy(host, task))
                .map(host -> host.eligibleMembers().first());
    }

    /** Whether any task runs elsewhere until its owner's copy is ready. */
    boolean isWaiting() {
        for (int task = 0; task < table.size(); task++) {
            if (runsElsewhere(task)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the task runs on a member other than its owner. */
    boolean runsElsewhere(int task) {
        return owner[task] != runner[task];
    }

    private void shift(MemberSlot slot, int by) {
        ProcessSlot host = slot.process;
        ProcessesByLoad ordered = byLoad != null && host.hasEligibleMembers() && byLoad.remove(host) ? byLoad : null;
        host.shift(slot, by);
        if (ordered != null) {
            ordered.add(host);
        }
    }

    SortedMap<String, TaskAssignment> assignment() {
        List<PartitionsBuilder<String>> active = lists();
        List<PartitionsBuilder<String>> standby = lists();
        List<PartitionsBuilder<String>> warm = lists();
        for (int task = 0; task < table.size(); task++) {
            add(active, runner[task], task);
            add(warm, warmup[task], task);
            for (MemberSlot slot : standbys[task]) {
                add(standby, slot, task);
            }
        }
        TreeMap<String, TaskAssignment> result = new TreeMap<>();
        for (MemberSlot slot : members) {
            result.put(
                    slot.memberId,
                    new TaskAssignment(
                            active.get(slot.index).build(),
                            standby.get(slot.index).build(),
                            warm.get(slot.index).build()));
        }
        return result;
    }

    private void add(List<PartitionsBuilder<String>> lists, @Nullable MemberSlot slot, int task) {
        if (slot != null) {
            lists.get(slot.index).add(table.subtopologyOf(task), table.partitionOf(task));
        }
    }

    private List<PartitionsBuilder<String>> lists() {
        return members.stream().map(slot -> new PartitionsBuilder<String>()).toList();
    }
}
