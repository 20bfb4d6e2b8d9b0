package io.muster.core.streams.assignment;

import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.assignor.task.TaskLayout;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.group.Eligibility;
import io.muster.core.group.LoadPlans;
import io.muster.core.load.Layout;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.topology.TopologyReadiness;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.topic.TopicInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Streams group as assignment by load sees it: its members are stream threads, and its units are tasks. */
public final class StreamsLayout {
    private static final Pattern THREAD_NUMBER = Pattern.compile("-StreamThread(-\\d{1,9})-consumer$");

    private final Group group;
    private final TaskLayout tasks;
    private final List<StreamsMember> members;
    private final Map<String, List<String>> sources = new HashMap<>();

    private StreamsLayout(Group group, AssignorInput input) {
        this.group = group;
        TaskAssignor.Tasks assignable = input.tasks();
        tasks = new TaskLayout(assignable);
        members = assignable.members().keySet().stream()
                .map(StreamsGroup.of(group).members()::get)
                .toList();
        input.topologies().get(0).topology().subtopologies().forEach(each -> sources.put(each.id(), each.allSources()));
    }

    /** It has no units while it is not known which partitions a task id stands for. */
    public static Layout of(GroupDraft draft) {
        if (StreamsGroup.of(draft).isEmpty()) {
            return without("the group has no members");
        }
        Optional<AssignorInput> input =
                AssignorInput.of(draft, TopologyReadiness.of(draft).inForce(), LoadPlan.NONE);
        if (input.isEmpty()) {
            return without("the group's topics are not ready");
        }
        return input.get().hasOneTopology()
                ? new StreamsLayout(draft.group(), input.get()).layout(draft)
                : without("the group runs several versions of its topology");
    }

    private static Layout without(String obstacle) {
        return new Layout(List.of(), List.of(), Layout.Fit.ANY, obstacle);
    }

    /** Kafka Streams keeps the process id in its state directory, and numbers its threads from 1 at every start. */
    static String stableId(StreamsMember member) {
        Matcher thread = THREAD_NUMBER.matcher(member.profile().client().clientId());
        return member.profile().instanceId() == null && thread.find()
                ? member.profile().processId() + thread.group(1)
                : member.origin().stableId();
    }

    private Layout layout(GroupDraft draft) {
        Eligibility eligibility = new Eligibility(group);
        List<Layout.Member> threads = members.stream()
                .map(member -> new Layout.Member(member.id(), stableId(member), eligibility.takesMoves(member)))
                .toList();
        List<Layout.Unit> units = tasks.units().stream()
                .map(task -> new Layout.Unit(task.id(), partitionsOf(task.id()), task.owner(), isRead(task)))
                .toList();
        int[] sideOf = members.stream()
                .mapToInt(member -> eligibility.sides().of(member.id()))
                .toArray();
        Layout.Fit onItsSide = (unit, member) -> units.get(unit).owner() == Layout.NOBODY
                || sideOf[units.get(unit).owner()] == sideOf[member];
        String noWarmUps = tasks.obstacle();
        if (!noWarmUps.isEmpty()) {
            // The advice can still say what moves would gain.
            return new Layout(threads, units, onItsSide, noWarmUps);
        }
        PersistentMap<String, Partitions<String>> givenUp =
                draft.memory().streams().progress().givenUp();
        Layout.Fit fit = (unit, member) -> units.get(unit).owner() == member
                || (tasks.allows(unit, member)
                        && onItsSide.allows(unit, member)
                        && !contains(
                                givenUp.find(members.get(member).id()).orElse(Partitions.none()),
                                units.get(unit).id()));
        String common = LoadPlans.obstacle(group, StreamsTargetAssignments.assignor(draft));
        return common.isEmpty() && !PendingMoves.isFinal(draft)
                ? new Layout(threads, units, fit, "tasks are waiting for their warm-ups", true)
                : new Layout(threads, units, fit, common);
    }

    /** The sources of a subtopology may differ in their numbers of partitions. */
    private List<UnitId> partitionsOf(UnitId task) {
        return Objects.requireNonNull(sources.get(task.key())).stream()
                .filter(topic -> {
                    TopicInfo known = group.topicBasis().get(topic);
                    return known != null && task.number() < known.partitions();
                })
                .map(topic -> new UnitId(topic, task.number()))
                .toList();
    }

    /** A paused task is missing from its owner's target. */
    private boolean isRead(Layout.Unit task) {
        if (!task.isRead()) {
            return false;
        }
        StreamsMember owner = members.get(task.owner());
        return !owner.hasLeftTemporarily()
                && contains(owner.target().active(), task.id())
                && contains(owner.current().assigned().active(), task.id());
    }

    private static boolean contains(Partitions<String> some, UnitId task) {
        return some.contains(task.key(), task.number());
    }
}
