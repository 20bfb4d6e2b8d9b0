package io.muster.core.assignor.task;

import io.muster.core.assignor.task.Seat.Host;
import io.muster.core.assignor.task.TaskAssignor.Member;
import io.muster.core.assignor.task.TaskAssignor.Tasks;
import io.muster.core.collection.Partitions;
import io.muster.core.value.TaskAssignment;
import java.util.ArrayList;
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
    final List<Seat> seats = new ArrayList<>();
    final List<Host> hosts = new ArrayList<>();
    private final @Nullable Seat[] owner;
    private final @Nullable Seat[] runner;
    private final @Nullable Seat[] warmup;
    private final Seat[][] standbys;
    private @Nullable HostOrder byLoad;

    TaskPlan(Tasks tasks) {
        table = new TaskTable(tasks.subtopologies());
        tags = new RackTags(
                tasks.copies().standbys() == 0 ? List.of() : tasks.copies().rackAwareTags());
        owner = new Seat[table.size()];
        runner = new Seat[table.size()];
        warmup = new Seat[table.size()];
        standbys = new Seat[table.size()][0];
        TreeMap<String, Host> byProcess = new TreeMap<>();
        tasks.members().forEach((id, member) -> {
            Host host = byProcess.computeIfAbsent(member.processId(), process -> newHost(member));
            seats.add(new Seat(seats.size(), id, member, host));
            if (member.takesNew()) {
                tags.open(host.location);
            }
        });
    }

    private Host newHost(Member member) {
        Host host = new Host(hosts.size(), tags.locate(member.clientTags()));
        hosts.add(host);
        return host;
    }

    @Nullable
    Seat owner(int task) {
        return owner[task];
    }

    int standbyCount(int task) {
        return standbys[task].length;
    }

    /** One of the members that got a standby copy. */
    Seat standby(int task, int place) {
        return standbys[task][place];
    }

    Seat requireOwner(int task) {
        return Objects.requireNonNull(owner[task]);
    }

    /** Gives a task that has no owner to a member that runs it. */
    void giveActive(Seat seat, int task) {
        owner[task] = seat;
        runner[task] = seat;
        shift(seat, 1);
    }

    /** Lets a member other than the owner run the task for the time being, and counts it towards that member's load. */
    void runElsewhere(int task, Seat running) {
        runner[task] = running;
        shift(requireOwner(task), -1);
        shift(running, 1);
    }

    /** Makes a copy ready while a member of another process runs the task. */
    void warmUp(int task, Seat seat) {
        warmup[task] = seat;
    }

    void giveStandby(Seat seat, int task) {
        Seat[] before = standbys[task];
        Seat[] after = new Seat[before.length + 1];
        System.arraycopy(before, 0, after, 0, before.length);
        after[before.length] = seat;
        standbys[task] = after;
        shift(seat, 1);
    }

    void moveStandby(int task, int place, Seat to) {
        shift(standbys[task][place], -1);
        standbys[task][place] = to;
        shift(to, 1);
    }

    /** Whether the process has a copy of the task already, whatever its role. */
    boolean hasCopy(Host host, int task) {
        if (isOn(host, runner[task]) || isOn(host, warmup[task])) {
            return true;
        }
        for (Seat seat : standbys[task]) {
            if (seat.host == host) {
                return true;
            }
        }
        return false;
    }

    /** The processes that have a copy of the task. */
    List<Host> holders(int task) {
        List<Host> holders = new ArrayList<>(standbys[task].length + 2);
        Seat running = runner[task];
        if (running != null) {
            holders.add(running.host);
        }
        Seat warming = warmup[task];
        if (warming != null) {
            holders.add(warming.host);
        }
        for (Seat seat : standbys[task]) {
            holders.add(seat.host);
        }
        return holders;
    }

    private static boolean isOn(Host host, @Nullable Seat seat) {
        return seat != null && seat.host == host;
    }

    /** The processes that take new tasks, the least loaded first. */
    private HostOrder hostsByLoad() {
        HostOrder ordered = byLoad;
        if (ordered == null) {
            ordered = new HostOrder(tags.locationCount());
            for (Host host : hosts) {
                if (host.hasTakers()) {
                    ordered.add(host);
                }
            }
            byLoad = ordered;
        }
        return ordered;
    }

    /** The least loaded member that takes new tasks. */
    Optional<Seat> leastLoaded() {
        return hostsByLoad().first().map(host -> host.takers().first());
    }

    /** The load of {@link #leastLoaded}; the highest integer if there is none. */
    int leastLoad() {
        return hostsByLoad().leastLoad();
    }

    /** The least loaded member of the first process that has no copy of the task, and differs from the others in enough tags. */
    Optional<Seat> leastLoadedWithout(int task, List<Host> others, int minDifference) {
        return hostsByLoad()
                .first(
                        location -> minDifference == 0 || tags.difference(location, others) >= minDifference,
                        host -> !hasCopy(host, task))
                .map(host -> host.takers().first());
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

    private void shift(Seat seat, int by) {
        Host host = seat.host;
        HostOrder ordered = byLoad != null && host.hasTakers() && byLoad.remove(host) ? byLoad : null;
        host.shift(seat, by);
        if (ordered != null) {
            ordered.add(host);
        }
    }

    SortedMap<String, TaskAssignment> assignment() {
        List<TaskList> active = lists();
        List<TaskList> standby = lists();
        List<TaskList> warm = lists();
        for (int task = 0; task < table.size(); task++) {
            add(active, runner[task], task);
            add(warm, warmup[task], task);
            for (Seat seat : standbys[task]) {
                add(standby, seat, task);
            }
        }
        TreeMap<String, TaskAssignment> result = new TreeMap<>();
        for (Seat seat : seats) {
            result.put(
                    seat.memberId,
                    new TaskAssignment(
                            partitions(active.get(seat.index)),
                            partitions(standby.get(seat.index)),
                            partitions(warm.get(seat.index))));
        }
        return result;
    }

    private static void add(List<TaskList> lists, @Nullable Seat seat, int task) {
        if (seat != null) {
            lists.get(seat.index).add(task);
        }
    }

    private List<TaskList> lists() {
        return seats.stream().map(seat -> new TaskList()).toList();
    }

    private Partitions<String> partitions(TaskList tasks) {
        return tasks.partitions(table);
    }
}
