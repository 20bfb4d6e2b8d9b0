package io.muster.gateway.coordinator;

import io.muster.cluster.ShardRouter;
import io.muster.core.limit.ServiceLimit;
import io.muster.gateway.coordinator.PendingRequest.Question;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.ShardLeadership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which session each request goes by. A request is sent again only when the node said that it did nothing with it, or when it was
 * never sent: all else has an unknown outcome and is answered so. Requests of one group keep their order. Any thread.
 */
final class ShardRouting {
    private static final String CLOSED = "The gateway is closing.";

    private final Map<NodeSession, SessionRequests> sessions = new ConcurrentHashMap<>();
    private final ShardRouter router;
    private final List<ShardQueue> queues;
    private volatile boolean reachedANode;

    /** @param shards as configured; no session opens to a node that has another number */
    ShardRouting(int shards) {
        this.router = new ShardRouter(shards);
        this.queues = Stream.generate(ShardQueue::new).limit(shards).toList();
    }

    /** Whether a session has ever opened. */
    boolean hasReachedANode() {
        return reachedANode;
    }

    int shardOf(String groupId) {
        return router.shardOf(groupId);
    }

    private int shardOf(PendingRequest request) {
        return switch (request.question()) {
            case Question.Decide decide -> shardOf(decide.command().groupId());
            case Question.ListGroups list -> list.shard();
        };
    }

    /** Whether the shard of this group has a leader to which a session is open. */
    boolean hasLeader(String groupId) {
        return queues.get(shardOf(groupId)).hasLeader();
    }

    boolean hasAllLeaders(Predicate<NodeSession> answers) {
        return queues.stream().allMatch(queue -> queue.hasLeaderThat(answers));
    }

    /** The term of this shard's leader, 0 if none is known. */
    long leaderTerm(int shard) {
        return queues.get(shard).leaderTerm();
    }

    void submit(PendingRequest request) {
        if (!queues.get(shardOf(request)).submit(request)) {
            request.refuse(ServiceLimit.OVERLOAD.refusal("The gateway has too many requests"));
        }
    }

    /** @param maxInFlight how many requests of the session may be unanswered */
    void onOpened(NodeSession session, int maxInFlight) {
        sessions.put(session, new SessionRequests(session, maxInFlight));
        reachedANode = true;
    }

    void onLeadership(NodeSession session, ShardLeadership leadership) {
        SessionRequests requests = sessions.get(session);
        if (requests != null && isShard(leadership.shard())) {
            List<PendingRequest> lost = applyLeadership(requests, leadership);
            queues.get(leadership.shard()).sendWaiting();
            lost.forEach(PendingRequest::abandon);
        }
    }

    void onAnswer(NodeSession session, long number, CoordinatorAnswer answer) {
        SessionRequests requests = sessions.get(session);
        PendingRequest request = requests == null ? null : requests.remove(number);
        if (requests == null || request == null) {
            return;
        }
        if (answer instanceof CoordinatorAnswer.NotLeader other) {
            List<PendingRequest> lost = applyLeadership(requests, other.leadership());
            if (!queues.get(shardOf(request)).submitAgain(request)) {
                request.refuse(CLOSED);
            }
            lost.forEach(PendingRequest::abandon);
        } else {
            request.answer().accept(answer);
        }
        sendWaiting(requests);
    }

    void onReady(NodeSession session) {
        Optional.ofNullable(sessions.get(session)).ifPresent(this::sendWaiting);
    }

    private void sendWaiting(SessionRequests requests) {
        for (ShardQueue queue : queues) {
            if (queue.anyWaits() && queue.goesTo(requests)) {
                queue.sendWaiting();
            }
        }
    }

    void onClosed(NodeSession session) {
        SessionRequests requests = sessions.remove(session);
        if (requests != null) {
            queues.forEach(queue -> queue.onClosed(requests));
            requests.removeIf(request -> true).forEach(PendingRequest::abandon);
        }
    }

    /** Refuses what waits, and whatever comes from now on; what was sent is answered as its session ends. */
    void close() {
        queues.forEach(queue -> queue.close().forEach(request -> request.refuse(CLOSED)));
    }

    /** Answers what has waited too long. */
    void expire(long nowNanos) {
        String noLeader = reachedANode ? "The group's shard has no leader." : "No node can be reached.";
        queues.forEach(queue -> queue.expire(nowNanos, noLeader));
        for (SessionRequests requests : sessions.values()) {
            requests.removeOverdue(nowNanos).forEach(PendingRequest::abandon);
        }
    }

    /** Returns the requests that were sent to a replaced leader. Their outcome is unknown, even if that node never sends another frame. */
    private List<PendingRequest> applyLeadership(SessionRequests from, ShardLeadership leadership) {
        int shard = leadership.shard();
        SessionRequests replaced = isShard(shard) ? queues.get(shard).onLeadership(from, leadership) : null;
        return replaced == null ? List.of() : replaced.removeIf(request -> shardOf(request) == shard);
    }

    private boolean isShard(int shard) {
        return shard >= 0 && shard < queues.size();
    }
}
