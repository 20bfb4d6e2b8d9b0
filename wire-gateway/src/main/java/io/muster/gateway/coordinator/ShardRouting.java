package io.muster.gateway.coordinator;

import io.muster.cluster.ShardRouter;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.PendingRequest.Question;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.ShardLeadership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which session each request goes by. A request is sent again only when the node said that it did nothing with it, or when it was
 * never sent: all else has an unknown outcome and is answered so. Requests of one group keep their order. Any thread.
 */
final class ShardRouting {
    /** Requests that may come before a node has said how many shards there are. */
    private static final int MAX_EARLY = 100_000;

    private static final String CLOSED = "The gateway is closing.";

    private final Map<NodeSession, SessionRequests> traffic = new ConcurrentHashMap<>();
    private final List<PendingRequest> early = new ArrayList<>();
    private volatile Shards shards = new Shards(List.of(), new ShardRouter(1));
    private boolean closed;

    private record Shards(List<ShardQueue> queues, ShardRouter router) {
        boolean areKnown() {
            return !queues.isEmpty();
        }

        ShardQueue of(PendingRequest request) {
            return queues.get(shardOf(request));
        }

        int shardOf(PendingRequest request) {
            return request.question() instanceof Question.Decide decide
                    ? router.shardOf(decide.command().groupId())
                    : ((Question.ListGroups) request.question()).shard();
        }
    }

    /** Number of shards, 0 until a node was reached. */
    int shards() {
        return shards.queues().size();
    }

    /** The shard of a group; only once the number of shards is known. */
    int shardOf(String groupId) {
        return shards.router().shardOf(groupId);
    }

    /** Whether the shard of this group has a leader to which a session is open; false until a node was reached. */
    boolean hasLeader(String groupId) {
        Shards known = shards;
        return known.areKnown()
                && known.queues().get(known.router().shardOf(groupId)).hasLeader();
    }

    /** Whether every shard has a leader to which a session is open; false until a node was reached. */
    boolean hasAllLeaders() {
        Shards known = shards;
        return known.areKnown() && known.queues().stream().allMatch(ShardQueue::hasLeader);
    }

    /** The term of this shard's leader, 0 if none is known. */
    long leaderTerm(int shard) {
        return shards.queues().get(shard).leaderTerm();
    }

    void submit(PendingRequest request) {
        Shards known = shards;
        boolean taken = known.areKnown() ? known.of(request).submit(request) : submitEarly(request);
        if (!taken) {
            DeferredRefusals answers = new DeferredRefusals();
            answers.refuse(request, GroupError.COORDINATOR_NOT_AVAILABLE, "The gateway has too many requests.");
            answers.deliver();
        }
    }

    private synchronized boolean submitEarly(PendingRequest request) {
        if (shards.areKnown()) {
            return shards.of(request).submit(request);
        }
        return !closed && early.size() < MAX_EARLY && early.add(request);
    }

    /** @param maxInFlight how many requests of the session may be unanswered */
    void onOpened(NodeSession session, int count, int maxInFlight) {
        traffic.put(session, new SessionRequests(session, maxInFlight));
        synchronized (this) {
            if (!closed && count > shards.queues().size()) {
                List<ShardQueue> queues = new ArrayList<>(shards.queues());
                while (queues.size() < count) {
                    queues.add(new ShardQueue());
                }
                Shards known = new Shards(List.copyOf(queues), new ShardRouter(count));
                early.forEach(request -> known.of(request).submit(request));
                early.clear();
                shards = known;
            }
        }
    }

    void onLeadership(NodeSession session, ShardLeadership leadership) {
        SessionRequests requests = traffic.get(session);
        Shards known = shards;
        if (requests == null
                || leadership.shard() < 0
                || leadership.shard() >= known.queues().size()) {
            return;
        }
        DeferredRefusals answers = new DeferredRefusals();
        applyLeadership(requests, leadership, known, answers);
        known.queues().get(leadership.shard()).sendWaiting();
        answers.deliver();
    }

    void onAnswer(NodeSession session, long number, CoordinatorAnswer answer) {
        SessionRequests requests = traffic.get(session);
        PendingRequest request = requests == null ? null : requests.remove(number);
        if (requests == null || request == null) {
            return;
        }
        if (answer instanceof CoordinatorAnswer.NotLeader other) {
            DeferredRefusals answers = new DeferredRefusals();
            applyLeadership(requests, other.leadership(), shards, answers);
            if (!shards.of(request).submitAgain(request)) {
                answers.refuse(request, GroupError.COORDINATOR_NOT_AVAILABLE, CLOSED);
            }
            answers.deliver();
        } else {
            request.answer().accept(answer);
        }
        sendWaiting(requests);
    }

    void onReady(NodeSession session) {
        SessionRequests requests = traffic.get(session);
        if (requests != null) {
            sendWaiting(requests);
        }
    }

    private void sendWaiting(SessionRequests requests) {
        for (ShardQueue queue : shards.queues()) {
            if (queue.anyWaits() && queue.goesTo(requests)) {
                queue.sendWaiting();
            }
        }
    }

    void closed(NodeSession session) {
        SessionRequests requests = traffic.remove(session);
        if (requests == null) {
            return;
        }
        shards.queues().forEach(queue -> queue.closed(requests));
        DeferredRefusals answers = new DeferredRefusals();
        requests.all().forEach(request -> abandon(requests, request, answers));
        answers.deliver();
    }

    /** Refuses what waits, and whatever comes from now on; what was sent is answered as its session ends. */
    void close() {
        DeferredRefusals answers = new DeferredRefusals();
        synchronized (this) {
            closed = true;
            early.forEach(request -> answers.refuse(request, GroupError.COORDINATOR_NOT_AVAILABLE, CLOSED));
            early.clear();
            for (ShardQueue queue : shards.queues()) {
                queue.close().forEach(request -> answers.refuse(request, GroupError.COORDINATOR_NOT_AVAILABLE, CLOSED));
            }
        }
        answers.deliver();
    }

    /** Answers what has waited too long. */
    void expire(long nowNanos) {
        DeferredRefusals answers = new DeferredRefusals();
        synchronized (this) {
            early.removeIf(request -> {
                boolean over = nowNanos - request.failoverDeadlineNanos() >= 0;
                if (over) {
                    answers.refuse(request, GroupError.COORDINATOR_NOT_AVAILABLE, "No node can be reached.");
                }
                return over;
            });
        }
        shards.queues().forEach(queue -> queue.expire(nowNanos, answers));
        for (SessionRequests requests : traffic.values()) {
            for (PendingRequest request : requests.all()) {
                if (nowNanos - request.deadlineNanos() >= 0) {
                    abandon(requests, request, answers);
                }
            }
        }
        answers.deliver();
    }

    /** Requests that were sent to a replaced leader have an unknown outcome, even if that node never sends another frame. */
    private void applyLeadership(
            SessionRequests from, ShardLeadership leadership, Shards known, DeferredRefusals answers) {
        if (leadership.shard() < 0 || leadership.shard() >= known.queues().size()) {
            return;
        }
        SessionRequests replaced = known.queues().get(leadership.shard()).onLeadership(from, leadership);
        if (replaced != null) {
            for (PendingRequest request : replaced.all()) {
                if (known.shardOf(request) == leadership.shard()) {
                    abandon(replaced, request, answers);
                }
            }
        }
    }

    private static void abandon(SessionRequests requests, PendingRequest request, DeferredRefusals answers) {
        if (requests.remove(request.number()) != null) {
            answers.unknown(request);
        }
    }
}
