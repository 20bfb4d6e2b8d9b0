package io.muster.simulation;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.Response;
import io.muster.core.value.ClassicSubscription;
import io.muster.core.value.GroupError;
import io.muster.simulation.BrokersGroup.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broker's coordinator of one group of classic consumers. It also assigns the partitions, in place of the group's leader, as a
 * cooperative assignor does: a partition that another member still owns goes to nobody.
 */
final class ClassicCoordinator {
    private static final long TICK_MILLIS = 500;

    private enum Phase {
        STABLE,
        PREPARING,
        COMPLETING
    }

    /** A member as DescribeGroups lists it. Subscription and assignment count only in a stable group. */
    record Listed(
            String memberId,
            @Nullable String instanceId,
            ClassicSubscription subscription,
            Partitions<String> assigned) {}

    private static final class Member {
        private final @Nullable String instanceId;
        private ClassicSubscription subscription;
        private Partitions<String> assigned = Partitions.none();
        private long heardAt;
        /** Its JoinGroup while the group prepares, its SyncGroup while it completes. */
        private @Nullable Consumer<ClassicAnswer> waiting;

        Member(ClassicCommand.Join join) {
            this.instanceId = join.sender().instanceId();
            this.subscription = join.subscription();
        }

        void answer(ClassicAnswer answer, long nowMillis) {
            if (waiting != null) {
                waiting.accept(answer);
                waiting = null;
                heardAt = nowMillis;
            }
        }
    }

    private final VirtualTime time;
    private final BrokersGroup group;
    private final SimulatedTopics topics;
    private final long initialDelayMillis;
    private final TreeMap<String, Member> members = new TreeMap<>();
    /** The ids that were handed out and have not joined yet, with the time at which they expire. */
    private final Map<String, Long> pending = new TreeMap<>();

    private Phase phase = Phase.STABLE;
    private long earliestJoinEnd;
    private long latestJoinEnd;
    private int lastMember;

    ClassicCoordinator(VirtualTime time, BrokersGroup group, SimulatedTopics topics, long initialDelayMillis) {
        this.time = time;
        this.group = group;
        this.topics = topics;
        this.initialDelayMillis = initialDelayMillis;
        tick();
    }

    boolean isStable() {
        return phase == Phase.STABLE;
    }

    List<Listed> describe() {
        List<Listed> listed = new ArrayList<>();
        members.forEach(
                (id, member) -> listed.add(new Listed(id, member.instanceId, member.subscription, member.assigned)));
        return listed;
    }

    boolean takesCommit(CommitCommand.Admit commit) {
        return members.containsKey(commit.memberId())
                && commit.memberEpoch() == group.generation()
                && (phase != Phase.COMPLETING || commit.kind() == CommitCommand.Kind.TRANSACTIONAL);
    }

    /** LeaveGroup. */
    void remove(List<MemberKey> keys) {
        keys.forEach(key -> pending.remove(key.memberId()));
        drop(keys.stream()
                .flatMap(
                        key -> key.instanceId().isEmpty() ? Stream.of(key.memberId()) : idOf(key.instanceId()).stream())
                .filter(members::containsKey)
                .toList());
    }

    /** Answers at once, or when the rebalance has come far enough. */
    void serve(ClassicCommand command, Consumer<ClassicAnswer> answer) {
        if (command instanceof ClassicCommand.Join join) {
            join(join, answer);
        } else if (command instanceof ClassicCommand.Sync sync) {
            sync(sync, answer);
        } else {
            int generation = ((ClassicCommand.Heartbeat) command).generation();
            inGeneration(command, generation, answer, member -> answer.accept(ClassicAnswer.of(new Response.Done())));
        }
    }

    private void join(ClassicCommand.Join join, Consumer<ClassicAnswer> answer) {
        if (group.state() != State.EMPTY && group.state() != State.CLASSIC) {
            answer.accept(ClassicAnswer.refusal(GroupError.INCONSISTENT_GROUP_PROTOCOL));
        } else if (join.isNew()) {
            joinAsNew(join, answer);
        } else if (pending.remove(join.memberId()) != null) {
            await(join.memberId(), new Member(join), answer);
        } else {
            asMember(join, answer, member -> {
                member.subscription = join.subscription();
                await(join.memberId(), member, answer);
            });
        }
    }

    private void joinAsNew(ClassicCommand.Join join, Consumer<ClassicAnswer> answer) {
        String id = "classic-" + ++lastMember;
        String instanceId = join.sender().instanceId();
        if (instanceId == null) {
            pending.put(id, time.now() + ClassicClient.SESSION_MILLIS);
            answer.accept(new ClassicAnswer(
                    id, ClassicAnswer.refusal(GroupError.MEMBER_ID_REQUIRED).response()));
            return;
        }
        Member member = new Member(join);
        Optional<Member> replaced = idOf(instanceId).map(members::remove);
        replaced.ifPresent(old -> old.answer(ClassicAnswer.refusal(GroupError.FENCED_INSTANCE_ID), time.now()));
        if (replaced.isPresent() && isStable()) {
            member.assigned = replaced.get().assigned;
            member.heardAt = time.now();
            members.put(id, member);
            answer.accept(new ClassicAnswer(id, new Response.ClassicJoined(group.generation())));
        } else {
            await(id, member, answer);
        }
    }

    private void await(String id, Member member, Consumer<ClassicAnswer> answer) {
        if (group.state() == State.EMPTY) {
            group.classic();
            earliestJoinEnd = time.now() + initialDelayMillis;
        }
        prepare();
        members.put(id, member);
        member.waiting = answer;
        completeJoinIfDue();
    }

    private void sync(ClassicCommand.Sync sync, Consumer<ClassicAnswer> answer) {
        inGeneration(sync, sync.generation(), answer, member -> {
            member.waiting = answer;
            if (!isStable() && sync.memberId().equals(members.firstKey())) {
                assign();
            }
            if (isStable()) {
                members.values()
                        .forEach(one ->
                                one.answer(ClassicAnswer.of(new Response.ClassicSynced(one.assigned, 1)), time.now()));
            }
        });
    }

    private void inGeneration(
            ClassicCommand command, int generation, Consumer<ClassicAnswer> answer, Consumer<Member> next) {
        asMember(command, answer, member -> {
            if (generation != group.generation()) {
                answer.accept(ClassicAnswer.refusal(GroupError.ILLEGAL_GENERATION));
            } else if (phase == Phase.PREPARING) {
                answer.accept(ClassicAnswer.refusal(GroupError.REBALANCE_IN_PROGRESS));
            } else {
                next.accept(member);
            }
        });
    }

    private void asMember(ClassicCommand command, Consumer<ClassicAnswer> answer, Consumer<Member> next) {
        Member member = members.get(command.memberId());
        if (member != null) {
            member.heardAt = time.now();
            next.accept(member);
            return;
        }
        boolean replaced = Optional.ofNullable(command.sender().instanceId())
                .flatMap(this::idOf)
                .isPresent();
        answer.accept(ClassicAnswer.refusal(replaced ? GroupError.FENCED_INSTANCE_ID : GroupError.UNKNOWN_MEMBER_ID));
    }

    private Optional<String> idOf(String instanceId) {
        return members.keySet().stream()
                .filter(id -> instanceId.equals(members.get(id).instanceId))
                .findFirst();
    }

    private void assign() {
        List<Member> all = List.copyOf(members.values());
        all.forEach(member -> member.assigned = Partitions.none());
        int next = 0;
        for (TopicPartition partition : new TreeSet<>(topics.partitionsOf(SimulatedTopics.LASTING))) {
            Member target = all.get(next++ % all.size());
            if (owns(target, partition) || all.stream().noneMatch(other -> owns(other, partition))) {
                target.assigned = target.assigned.plus(Partitions.of(partition.topic(), partition.partition()));
            }
        }
        phase = Phase.STABLE;
    }

    private static boolean owns(Member member, TopicPartition partition) {
        return member.subscription.owned().contains(partition.topic(), partition.partition());
    }

    private void prepare() {
        if (phase != Phase.PREPARING) {
            members.values()
                    .forEach(member ->
                            member.answer(ClassicAnswer.refusal(GroupError.REBALANCE_IN_PROGRESS), time.now()));
            phase = Phase.PREPARING;
            latestJoinEnd = time.now() + ClassicClient.REBALANCE_MILLIS;
        }
    }

    private void completeJoinIfDue() {
        boolean allHere = members.values().stream().allMatch(member -> member.waiting != null);
        boolean nobodyIsComing = pending.isEmpty() || time.now() > latestJoinEnd;
        if (phase == Phase.PREPARING && allHere && nobodyIsComing && time.now() >= earliestJoinEnd) {
            int generation = group.nextGeneration();
            phase = Phase.COMPLETING;
            members.forEach((id, member) ->
                    member.answer(new ClassicAnswer(id, new Response.ClassicJoined(generation)), time.now()));
        }
    }

    private void drop(List<String> ids) {
        if (ids.isEmpty()) {
            return;
        }
        time.trace("upstream %s removes %s", group.id(), ids);
        ids.forEach(id -> members.remove(id).answer(ClassicAnswer.refusal(GroupError.UNKNOWN_MEMBER_ID), time.now()));
        if (members.isEmpty()) {
            phase = Phase.STABLE;
            group.empty();
        } else {
            prepare();
            completeJoinIfDue();
        }
    }

    /** Ends sessions and rebalances. It also starts the rebalance that a leader starts when it sees new partitions. */
    private void tick() {
        pending.values().removeIf(endsAt -> endsAt < time.now());
        drop(members.keySet().stream().filter(id -> isOverdue(members.get(id))).toList());
        int assigned = members.values().stream()
                .mapToInt(member -> member.assigned.size())
                .sum();
        if (!members.isEmpty()
                && isStable()
                && assigned < topics.partitionsOf(SimulatedTopics.LASTING).size()) {
            prepare();
        }
        completeJoinIfDue();
        time.after(TICK_MILLIS, this::tick);
    }

    private boolean isOverdue(Member member) {
        boolean missedTheJoin = phase == Phase.PREPARING && time.now() > latestJoinEnd;
        return member.waiting == null && (missedTheJoin || time.now() > member.heardAt + ClassicClient.SESSION_MILLIS);
    }
}
