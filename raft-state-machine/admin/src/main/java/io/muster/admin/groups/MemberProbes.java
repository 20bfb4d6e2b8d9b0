package io.muster.admin.groups;

import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.health.Liveness;
import io.muster.admin.health.Liveness.Answer;
import io.muster.admin.health.Liveness.Probe;
import io.muster.admin.health.SampledGroups;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.GroupLiveness;
import io.muster.rpc.proto.AdminWire.ListLivenessRequest;
import io.muster.rpc.proto.AdminWire.ListLivenessResponse;
import io.muster.session.ShardLeadership;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Says whether a member should be restarted, without waiting for anything (ADR 37). A leader answers from its samples. Another node answers
 * from a copy, which has all groups with a suspect, and those that it was lately asked about. Thread-safe.
 */
public final class MemberProbes {
    public static final long REFRESH_MILLIS = 2_500;

    /** An older copy restarts nobody. */
    private static final long COPY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long ASKED_NANOS = TimeUnit.MINUTES.toNanos(5);

    // Anybody can ask. A group beyond these limits still gets its restarts, and only a vaguer reason for none.
    private static final int MAX_ASKED = 5_000;
    private static final int MAX_ID_LENGTH = 255;

    private static final Answer UNKNOWN = Answer.runOn("unknown: Muster has no recent sample of such a consumer group");
    private static final Answer NOT_YET_ASKED =
            Answer.runOn("too early to tell: this node has yet to ask the group's leader");

    private final LeaderCalls leaders;
    private final SampledGroups samples;
    private final WorkLimit limit;
    private final Map<String, Long> askedAtNanos = new ConcurrentHashMap<>();
    private final Map<Integer, Copy> copies = new ConcurrentHashMap<>();
    private final Set<Integer> refreshing = ConcurrentHashMap.newKeySet();
    private volatile long lastProbeNanos = System.nanoTime() - ASKED_NANOS;

    /** When the first probe after a quiet time came. */
    private volatile long firstProbeNanos;

    /** @param atNanos when it was requested */
    private record Copy(long term, long atNanos, Set<String> asked, Map<String, Liveness> groups) {}

    public MemberProbes(LeaderCalls leaders, SampledGroups samples, WorkLimit limit) {
        this.limit = limit;
        this.leaders = leaders;
        this.samples = samples;
    }

    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getListLivenessMethod(), this::list);
    }

    public Answer answer(Probe probe) {
        String groupId = probe.groupId();
        ShardLeadership leadership =
                leaders.shards().leadership(leaders.shards().shardOf(groupId));
        if (leadership.here()) {
            return samples.liveness(groupId, System.currentTimeMillis())
                    .map(group -> group.answer(probe))
                    .orElse(UNKNOWN);
        }
        if (!isProbed()) {
            firstProbeNanos = System.nanoTime();
        }
        lastProbeNanos = System.nanoTime();
        if (groupId.length() <= MAX_ID_LENGTH
                && (askedAtNanos.size() < MAX_ASKED || askedAtNanos.containsKey(groupId))) {
            askedAtNanos.put(groupId, System.nanoTime());
        }
        Copy copy = copies.get(leadership.shard());
        if (copy == null || copy.term != leadership.term() || System.nanoTime() - copy.atNanos > COPY_NANOS) {
            return System.nanoTime() - firstProbeNanos < 2 * TimeUnit.MILLISECONDS.toNanos(REFRESH_MILLIS)
                    ? NOT_YET_ASKED
                    : Answer.runOn("no quorum: this node has no recent word from the group's leader");
        }
        return Optional.ofNullable(copy.groups.get(groupId))
                .map(group -> group.answer(probe))
                .orElse(copy.asked.contains(groupId) ? UNKNOWN : NOT_YET_ASKED);
    }

    private boolean isProbed() {
        return System.nanoTime() - lastProbeNanos < ASKED_NANOS;
    }

    /** Asks the leader of each shard that another node leads, but only while this node gets probes. Does not block. */
    public void refresh() {
        askedAtNanos.values().removeIf(nanos -> System.nanoTime() - nanos > ASKED_NANOS);
        Map<Integer, Set<String>> asked = askedAtNanos.keySet().stream()
                .collect(Collectors.groupingBy(leaders.shards()::shardOf, Collectors.toSet()));
        IntStream.range(0, leaders.shards().count())
                .mapToObj(leaders.shards()::leadership)
                .forEach(leadership -> {
                    if (leadership.here() || !isProbed()) {
                        copies.remove(leadership.shard());
                    } else if (refreshing.add(leadership.shard())) {
                        var _ = CallThreads.start(
                                        () -> copy(leadership, asked.getOrDefault(leadership.shard(), Set.of())))
                                .thenAccept(copy -> copies.put(leadership.shard(), copy))
                                .whenComplete((_, _) -> refreshing.remove(leadership.shard()));
                    }
                });
    }

    private Copy copy(ShardLeadership leadership, Set<String> asked) {
        long atNanos = System.nanoTime();
        List<GroupLiveness> groups = list(ListLivenessRequest.newBuilder()
                        .setShard(leadership.shard())
                        .addAllGroupIds(asked)
                        .build())
                .getGroupsList();
        Map<String, Liveness> byId =
                limit.run(() -> groups.stream().collect(Collectors.toMap(GroupLiveness::getGroupId, Liveness::new)));
        return new Copy(leadership.term(), atNanos, asked, byId);
    }

    private ListLivenessResponse list(ListLivenessRequest request) {
        return leaders.ask(
                AdminServiceGrpc.getListLivenessMethod(),
                request.getShard(),
                request,
                led -> limit.run(() -> listHere(led)));
    }

    private ListLivenessResponse listHere(ListLivenessRequest request) {
        Set<String> asked = new HashSet<>(request.getGroupIdsList());
        return ListLivenessResponse.newBuilder()
                .addAllGroups(samples.liveness(request.getShard(), asked, System.currentTimeMillis()))
                .build();
    }
}
