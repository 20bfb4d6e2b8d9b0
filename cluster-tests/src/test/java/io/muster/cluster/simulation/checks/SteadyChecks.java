package io.muster.cluster.simulation.checks;

import io.muster.cluster.simulation.Interceptor;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.KeepAlives;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.Group;
import io.muster.core.value.history.HistoryEntry;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.runtime.log.GroupBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** What must hold of the requests that a gateway serves without the leader. It never reads the gateway's reports. */
public final class SteadyChecks {
    private static final String LEASED = "heartbeats under a lease of %s members";
    private static final String STANDING = "commits under a standing admission of %s members";

    /** For a response's way, and for a deposed leader whose Raft lease still runs. */
    private static final long TOLERANCE_MILLIS = 1_000;

    private final VirtualTime time;
    private final GroupChecks groups;
    private final SessionChecks sessions;
    private final long maxAgeMillis;
    private final Map<String, Integer> counts = new HashMap<>();

    /** By group and member id. */
    private final Map<List<String>, String> protocols = new HashMap<>();

    private final Set<List<String>> expired = new HashSet<>();

    /** The members that have sent a keep-alive since their gateway last asked for an admission. */
    private final Set<List<String>> keptAlive = new HashSet<>();

    /** The log's applied index, by virtual milliseconds. */
    private final NavigableMap<Long, Long> indexes = new TreeMap<>(Map.of(0L, 0L));

    SteadyChecks(VirtualTime time, GroupChecks groups, SessionChecks sessions, long sessionTimeoutMillis) {
        this.time = time;
        this.groups = groups;
        this.sessions = sessions;
        this.maxAgeMillis = sessionTimeoutMillis / 2 + TOLERANCE_MILLIS;
        groups.observe(this::onApplied);
    }

    /** @param protocol consumer, Streams or classic */
    public Map<String, Integer> seen(String protocol) {
        Map<String, Integer> seen = new HashMap<>();
        for (String label : List.of(LEASED.formatted(protocol), STANDING.formatted(protocol))) {
            seen.put(label, counts.getOrDefault(label, 0));
        }
        return seen;
    }

    /** Shows these checks what a gateway's clients ask. */
    public Coordinator watch(Coordinator coordinator) {
        return Interceptor.wrap(Coordinator.class, coordinator, (method, arguments, call) -> {
            Object result = call.proceed();
            if (method.equals("submit")) {
                onSubmitted((Command) arguments[0], (CompletableFuture<?>) result);
            }
            return result;
        });
    }

    /** A commit goes to the broker without a question to the leader. It counts if its admission has outlived a keep-alive. */
    public void onReusedAdmission(String groupId, String memberId) {
        List<String> member = List.of(groupId, memberId);
        if (keptAlive.contains(member)) {
            counts.merge(STANDING.formatted(protocols.get(member)), 1, Integer::sum);
        }
    }

    /** The way to a node takes time, so an immediate response is the gateway's own. */
    private void onSubmitted(Command command, CompletableFuture<?> response) {
        if (command instanceof CommitCommand.Admit admit) {
            keptAlive.remove(List.of(admit.groupId(), admit.memberId()));
        } else if (KeepAlives.isOne(command)) {
            List<String> member = List.of(command.groupId(), KeepAlives.memberOf(command));
            keptAlive.add(member);
            protocols.put(member, protocolOf(command));
            if (response.isDone() && !(response.join() instanceof Response.Refused)) {
                onLeased(command, KeepAlives.memberOf(command));
            }
        }
    }

    private static String protocolOf(Command keepAlive) {
        if (keepAlive instanceof StreamsHeartbeat) {
            return "Streams";
        }
        return keepAlive instanceof MemberHeartbeat ? "consumer" : "classic";
    }

    private void onLeased(Command keepAlive, String memberId) {
        String groupId = keepAlive.groupId();
        time.trace("a gateway answers %s of %s under a lease", memberId, groupId);
        counts.merge(LEASED.formatted(protocolOf(keepAlive)), 1, Integer::sum);
        sessions.sign(groupId, memberId);
        if (expired.contains(List.of(groupId, memberId))) {
            time.fail(new AssertionError(
                    "a gateway reassures %s of group %s, whose session has expired".formatted(memberId, groupId)));
        }
        if (keepAlive instanceof MemberHeartbeat heartbeat) {
            GroupChecks.Reply reply = new GroupChecks.Reply(memberId, heartbeat.memberEpoch(), Set.of());
            long oldestIndex = indexes.floorEntry(time.now() - maxAgeMillis).getValue();
            time.after(0, () -> groups.replied(groupId, reply, oldestIndex));
        }
    }

    private void onApplied(GroupBatch batch, Group group) {
        indexes.put(time.now(), groups.changedAt(group.id()));
        boolean expires = batch.records().stream()
                .anyMatch(record -> record instanceof CommonRecord.HistoryAppended appended
                        && !appended.entry().endsRebalance()
                        && appended.entry().reason() == HistoryEntry.Reason.SESSION_EXPIRED);
        for (GroupRecord record : batch.records()) {
            if (expires && record instanceof GroupRecord.OfRemoval removal) {
                expired.add(List.of(group.id(), removal.memberId()));
            }
        }
        groups.membersOf(group.id()).forEach(memberId -> expired.remove(List.of(group.id(), memberId)));
    }
}
