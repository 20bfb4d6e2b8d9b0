package io.muster.simulation;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.Response;
import io.muster.core.value.ClassicProfile;
import io.muster.core.value.ClassicSubscription;
import io.muster.core.value.ClientInfo;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process of a classic consumer, with the Java client's reactions to errors. An eager one gives up all partitions before it joins. A
 * cooperative one keeps them, and joins again after it has given some up.
 */
final class ClassicClient {
    static final int SESSION_MILLIS = 10_000;
    static final int REBALANCE_MILLIS = 12_000;

    private static final int HEARTBEAT_PATIENCE_MILLIS = 4_000;
    private static final int JOIN_PATIENCE_MILLIS = 30_000;
    private static final String PROTOCOL = "sim";
    private static final ClientInfo CLIENT = new ClientInfo("sim", "/127.0.0.1");

    private final String groupId;
    private final String name;
    private final @Nullable String instanceId;
    private final boolean cooperative;
    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final OffsetPositions offsets;

    private SimulatedGateway gateway;
    private String memberId = "";
    private int generation = -1;
    private Partitions<String> owned = Partitions.none();
    private boolean mustJoin = true;
    private boolean stopped;
    private long silentUntil;
    /** The request whose answer it waits for. */
    private @Nullable ClassicCommand awaited;

    /** @param name unique to this process */
    ClassicClient(String groupId, String name, @Nullable String instanceId, SimulatedCluster cluster) {
        this.groupId = groupId;
        this.name = name;
        this.instanceId = instanceId;
        this.cluster = cluster;
        this.time = cluster.time();
        this.cooperative = time.pick(3) > 0;
        this.gateway = cluster.gateway();
        this.offsets = new OffsetPositions(groupId, name, time.chance(20), time, cluster);
        time.after(time.pick(500), this::live);
        cluster.prompts().add(groupId, this::commitIfStable);
    }

    /** The partitions that it reads; none while it rebalances. */
    Set<TopicPartition> reading() {
        return mustJoin ? Set.of() : partitions(owned);
    }

    /** A dynamic member leaves, unless it is killed. */
    void stop() {
        commitIfStable();
        stopped = true;
        awaited = null;
        if (instanceId == null && !memberId.isEmpty() && !time.chance(20)) {
            time.after(time.pick(100), () -> gateway.classic().leave(groupId, memberId));
        }
    }

    private void live() {
        if (stopped) {
            return;
        }
        if (awaited == null && time.now() >= silentUntil) {
            if (time.chance(mustJoin && !owned.isEmpty() ? 10 : 1)) {
                silentUntil = time.now() + 5_000 + time.pick(20_000);
            } else if (mustJoin) {
                join();
            } else {
                commitIfStable();
                send(new ClassicCommand.Heartbeat(sender(), generation), answer -> {});
            }
        }
        time.after(400 + time.pick(1_500), this::live);
    }

    private void commitIfStable() {
        if (!mustJoin && !stopped && time.now() >= silentUntil) {
            commit();
        }
    }

    private void commit() {
        offsets.commitAsClassic(memberId, generation);
    }

    private void join() {
        if (!cooperative) {
            hold(Partitions.none());
        }
        ClassicSubscription subscription = new ClassicSubscription(
                new ClassicProfile(SESSION_MILLIS, List.of(PROTOCOL), 1),
                REBALANCE_MILLIS,
                SimulatedTopics.LASTING,
                null,
                owned);
        send(
                new ClassicCommand.Join(
                        sender(), memberId.isEmpty(), true, CLIENT, ClassicCommand.CONSUMER_PROTOCOL, subscription),
                answer -> {
                    knownAs(answer.memberId());
                    generation = ((Response.ClassicJoined) answer.response()).generation();
                    send(
                            new ClassicCommand.Sync(sender(), generation, ClassicCommand.CONSUMER_PROTOCOL, PROTOCOL),
                            this::synced);
                });
    }

    private void synced(ClassicAnswer answer) {
        Partitions<String> assigned = ((Response.ClassicSynced) answer.response()).assignment();
        mustJoin = !assigned.containsAll(owned);
        if (mustJoin) {
            commit();
        }
        hold(assigned);
    }

    private void send(ClassicCommand command, Consumer<ClassicAnswer> succeeded) {
        awaited = command;
        BooleanSupplier isAwaited = () -> isAwaited(command);
        if (!time.chance(2)) {
            gateway.classic()
                    .serve(
                            command,
                            isAwaited,
                            answer -> time.after(time.pick(10), () -> {
                                if (isAwaited.getAsBoolean() && !time.chance(2)) {
                                    hear(command, answer, succeeded);
                                }
                            }));
        }
        time.after(
                command instanceof ClassicCommand.Heartbeat ? HEARTBEAT_PATIENCE_MILLIS : JOIN_PATIENCE_MILLIS, () -> {
                    if (isAwaited.getAsBoolean()) {
                        awaited = null;
                        gateway = cluster.gateway();
                    }
                });
    }

    @SuppressWarnings("ReferenceEquality") // A repeated request is equal to the one that was given up.
    private boolean isAwaited(ClassicCommand command) {
        return awaited == command;
    }

    private void hear(ClassicCommand command, ClassicAnswer answer, Consumer<ClassicAnswer> succeeded) {
        awaited = null;
        if (!(answer.response() instanceof Response.Done)) {
            time.trace(
                    "%s of %s, with %s, hears %s to %s of %s",
                    name, groupId, owned.byKey(), answer, command.getClass().getSimpleName(), memberId);
        }
        if (!(answer.response() instanceof Response.Refused refused)) {
            succeeded.accept(answer);
            return;
        }
        switch (refused.error()) {
            case MEMBER_ID_REQUIRED -> {
                knownAs(answer.memberId());
                join();
            }
            case REBALANCE_IN_PROGRESS -> {
                commitIfStable();
                mustJoin = true;
            }
            case ILLEGAL_GENERATION -> lose(memberId);
            case UNKNOWN_MEMBER_ID -> lose("");
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
                gateway = cluster.gateway();
            default -> {
                cluster.checks().migrations().ended(name, refused);
                lose("");
            }
        }
    }

    private void lose(String nextMemberId) {
        if (cooperative ? !owned.isEmpty() : !mustJoin) {
            cluster.checks().migrations().lostPartitions(name);
        }
        hold(Partitions.none());
        memberId = nextMemberId;
        generation = -1;
        mustJoin = true;
    }

    private void knownAs(String id) {
        memberId = id;
        cluster.checks().offsets().commitsAs(groupId, id, name);
    }

    private void hold(Partitions<String> next) {
        owned = next;
        offsets.hold(partitions(next));
    }

    private ClassicCommand.Sender sender() {
        return new ClassicCommand.Sender(groupId, memberId, instanceId);
    }

    private static Set<TopicPartition> partitions(Partitions<String> byName) {
        Set<TopicPartition> all = new TreeSet<>();
        byName.forEach((topic, number) -> all.add(new TopicPartition(topic, number)));
        return all;
    }
}
