package io.muster.simulation;

import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A gateway's part in the classic protocol, by the rules of the product's {@code ClassicTraffic} and {@code JoinGroupApi}. It notes the
 * broker's answers, and intercepts a group from the moment it hears that the group is Muster's.
 */
final class ClassicGateway {
    private static final int MOST_TRIES = 8;
    private static final int RETRY_MILLIS = 200;
    private static final int RELEASE_MILLIS = 5_000;

    private final SimulatedGateway process;
    private final VirtualTime time;
    private final SimulatedCluster cluster;

    /** What the nodes have sent and the gateway has not read, in order. */
    private final Deque<Runnable> inbox = new ArrayDeque<>();

    private final Set<String> owned = new HashSet<>();
    private final Set<String> presumed = new HashSet<>();
    private final Map<String, Long> releasedAt = new HashMap<>();
    private long ownedTerm;
    private long cutOffUntil;
    private int lastMember;
    private Memory memory = new Memory();

    /** What a crash loses. */
    private static final class Memory {
        private final Map<String, Map<String, ObservedGroup.Member>> seen = new HashMap<>();
        private final Map<String, Set<Request>> joining = new HashMap<>();
    }

    private record Request(
            ClassicCommand command, BooleanSupplier isAwaited, Consumer<ClassicAnswer> answer, Memory memory) {
        Request as(ClassicCommand other) {
            return new Request(other, isAwaited, answer, memory);
        }
    }

    ClassicGateway(SimulatedGateway process, VirtualTime time, SimulatedCluster cluster) {
        this.process = process;
        this.time = time;
        this.cluster = cluster;
    }

    // ---- faults

    /** It hears nothing of the nodes for a while, and goes on passing requests to the brokers. */
    void cutOff(long millis) {
        cutOffUntil = Math.max(cutOffUntil, time.now() + millis);
    }

    /** It starts again without its observations, and answers none of the requests that it had. */
    void crash() {
        memory = new Memory();
    }

    private boolean isCutOff() {
        return time.now() < cutOffUntil;
    }

    // ---- what the nodes send

    private void receive(Runnable message) {
        inbox.add(message);
        process.after(1, this::read);
    }

    private void read() {
        if (isCutOff()) {
            process.after(cutOffUntil - time.now(), this::read);
        } else {
            inbox.remove().run();
        }
    }

    void announceAll(long term, Set<String> groupIds) {
        Set<String> all = Set.copyOf(groupIds);
        receive(() -> {
            if (term >= ownedTerm) {
                ownedTerm = term;
                presumed.clear();
                owned.clear();
                owned.addAll(all);
            }
        });
    }

    void announce(long term, String groupId, boolean exists) {
        receive(() -> {
            if (term == ownedTerm) {
                presumed.remove(groupId);
                owned.remove(groupId);
                if (exists) {
                    owned.add(groupId);
                } else {
                    releasedAt.put(groupId, time.now());
                }
            }
        });
    }

    void observe(String groupId, ClaimOperation.AskGateways asked, Consumer<ObservedGroup> answer) {
        receive(() -> {
            if (asked.intercepts() && !owned.contains(groupId)) {
                presumed.add(groupId);
            }
            boolean conclusive =
                    joining(groupId).stream().noneMatch(join -> join.isAwaited().getAsBoolean());
            answer.accept(new ObservedGroup(List.copyOf(seen(groupId).values()), conclusive));
        });
    }

    boolean owns(String groupId) {
        return owned.contains(groupId) || presumed.contains(groupId);
    }

    // ---- what the clients send

    /** @param isAwaited whether the client still waits; the request is dropped otherwise */
    void serve(ClassicCommand command, BooleanSupplier isAwaited, Consumer<ClassicAnswer> answer) {
        Request request = new Request(command, isAwaited, answer, memory);
        later(request, 1 + time.pick(5), () -> {
            if (owns(command.groupId())) {
                ask(request, MOST_TRIES);
            } else {
                pass(request);
            }
        });
    }

    void leave(String groupId, String memberId) {
        List<MemberKey> keys = List.of(new MemberKey(memberId, ""));
        process.after(1, () -> {
            if (owns(groupId)) {
                cluster.ask(new GroupCommand.RemoveMembers(groupId, keys, false), response -> {});
            } else {
                cluster.upstream().classic(groupId).remove(keys);
            }
        });
    }

    private void later(Request request, long delayMillis, Runnable step) {
        process.after(delayMillis, () -> {
            if (request.memory() == memory && request.isAwaited().getAsBoolean()) {
                step.run();
            }
        });
    }

    private void ask(Request request, int tries) {
        if (isCutOff()) {
            request.answer().accept(ClassicAnswer.refusal(GroupError.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        ClassicCommand command = request.command() instanceof ClassicCommand.Join join && join.isNew()
                ? asNew(join, "made-up-" + process.id() + "-" + ++lastMember)
                : request.command();
        cluster.askAsMember(
                command,
                command.memberId(),
                (applied, response) -> receive(() -> {
                    ClassicAnswer answer = new ClassicAnswer(command.memberId(), response);
                    if (answer.is(GroupError.GROUP_ID_NOT_FOUND)) {
                        presumed.remove(command.groupId());
                    }
                    later(request, 0, () -> decided(request, answer, tries));
                }));
    }

    private void decided(Request request, ClassicAnswer answer, int tries) {
        boolean passes = answer.is(GroupError.NOT_COORDINATOR) || answer.is(GroupError.COORDINATOR_NOT_AVAILABLE);
        if (passes && tries > 1) {
            later(request, RETRY_MILLIS, () -> ask(request, tries - 1));
        } else if (answer.response() instanceof Response.JoinUpstream upstream) {
            joinUpstream(request, upstream);
        } else if (answer.is(GroupError.GROUP_ID_NOT_FOUND)
                || (answer.isRefusal() && !owns(request.command().groupId()))) {
            pass(request);
        } else {
            request.answer().accept(answer);
        }
    }

    private void joinUpstream(Request request, Response.JoinUpstream upstream) {
        ClassicCommand.Join join = (ClassicCommand.Join) request.command();
        if (!join.isNew() && (upstream.groupIsEmpty() || join.sender().instanceId() != null)) {
            request.answer().accept(ClassicAnswer.refusal(GroupError.UNKNOWN_MEMBER_ID));
        } else if (upstream.groupIsEmpty()) {
            cluster.ask(
                    new GroupCommand.Release(join.groupId()),
                    response -> receive(() -> later(request, 0, () -> released(request, ClassicAnswer.of(response)))));
        } else {
            ask(request.as(asNew(join, "")), MOST_TRIES);
        }
    }

    private void released(Request request, ClassicAnswer answer) {
        if (answer.isRefusal() && !answer.is(GroupError.GROUP_ID_NOT_FOUND)) {
            request.answer().accept(ClassicAnswer.refusal(GroupError.COORDINATOR_NOT_AVAILABLE));
        } else {
            pass(request);
        }
    }

    private static ClassicCommand.Join asNew(ClassicCommand.Join join, String memberId) {
        return new ClassicCommand.Join(
                new ClassicCommand.Sender(
                        join.groupId(), memberId, join.sender().instanceId()),
                true,
                true,
                join.client(),
                join.protocolType(),
                join.subscription());
    }

    private void pass(Request request) {
        String groupId = request.command().groupId();
        if (request.command() instanceof ClassicCommand.Join) {
            joining(groupId).add(request);
        }
        cluster.upstream()
                .serve(
                        request.command(),
                        answer -> process.after(1 + time.pick(5), () -> {
                            joining(groupId).remove(request);
                            if (request.memory() == memory) {
                                request.answer()
                                        .accept(
                                                owns(groupId)
                                                        ? intercepted(request.command(), answer)
                                                        : noted(request.command(), answer));
                            }
                        }));
    }

    /** What a broker says after the interception no longer holds. */
    private static ClassicAnswer intercepted(ClassicCommand command, ClassicAnswer answer) {
        boolean replaced = answer.is(GroupError.UNKNOWN_MEMBER_ID)
                || answer.is(GroupError.INCONSISTENT_GROUP_PROTOCOL)
                || (!answer.isRefusal() && !(command instanceof ClassicCommand.Heartbeat));
        return replaced ? ClassicAnswer.refusal(GroupError.REBALANCE_IN_PROGRESS) : answer;
    }

    private ClassicAnswer noted(ClassicCommand command, ClassicAnswer answer) {
        boolean justReleased = time.now() < releasedAt.getOrDefault(command.groupId(), 0L) + RELEASE_MILLIS;
        if (answer.is(GroupError.INCONSISTENT_GROUP_PROTOCOL) && (isCutOff() || justReleased)) {
            return ClassicAnswer.refusal(GroupError.COORDINATOR_NOT_AVAILABLE);
        }
        shown(command, answer)
                .ifPresent(member -> seen(command.groupId())
                        .merge(
                                member.memberId(),
                                member,
                                (before, now) -> before.generation() == now.generation() ? before.plus(now) : now));
        return answer;
    }

    private static Optional<ObservedGroup.Member> shown(ClassicCommand command, ClassicAnswer answer) {
        if (command instanceof ClassicCommand.Join join && !answer.memberId().isEmpty()) {
            int generation = answer.response() instanceof Response.ClassicJoined joined ? joined.generation() : -1;
            return Optional.of(
                    new ObservedGroup.Member(answer.memberId(), generation, join.subscription(), null, false));
        }
        if (command instanceof ClassicCommand.Sync sync && answer.response() instanceof Response.ClassicSynced synced) {
            return Optional.of(
                    new ObservedGroup.Member(sync.memberId(), sync.generation(), null, synced.assignment(), false));
        }
        return command instanceof ClassicCommand.Heartbeat beat
                        && (!answer.isRefusal() || answer.is(GroupError.REBALANCE_IN_PROGRESS))
                ? Optional.of(new ObservedGroup.Member(beat.memberId(), beat.generation(), null, null, false))
                : Optional.empty();
    }

    private Map<String, ObservedGroup.Member> seen(String groupId) {
        return memory.seen.computeIfAbsent(groupId, id -> new TreeMap<>());
    }

    private Set<Request> joining(String groupId) {
        return memory.joining.computeIfAbsent(groupId, id -> new HashSet<>());
    }
}
