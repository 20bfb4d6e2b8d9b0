package io.muster.cluster.conformance;

import static io.muster.cluster.conformance.MixedMember.errorOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.Errors;

/**
 * Classic members join, sync and heartbeat as clients do, until they are a stable classic group. Their JoinGroup and SyncGroup wait for
 * each other, so each member has a connection of its own.
 */
final class ClassicRebalance {
    /** The last version in which a dynamic member need not ask for its id first. */
    private static final short DYNAMIC_JOIN = 3;

    private static final short STATIC_JOIN = 5;
    private static final short SYNC = 5;
    private static final long POLL_MILLIS = 5;

    private final RandomTarget target;
    private final List<MixedMember> members;
    private final Map<MixedMember, KafkaConnection.Sent> waiting = new HashMap<>();

    ClassicRebalance(RandomTarget target, List<MixedMember> members) {
        this.target = target;
        this.members = members;
    }

    /** @throws IOException if the group does not come to rest */
    void run() throws IOException {
        Deadline deadline = Deadline.in(RandomMembers.LIMIT);
        // A static member may replace its predecessor without a rebalance. The leader's next join causes one.
        do {
            for (MixedMember member : members) {
                join(member);
            }
            while (!goOn()) {
                if (deadline.isPast()) {
                    throw new IOException("the classic group does not come to rest; unanswered: " + waiting.values());
                }
                Deadline.pass(POLL_MILLIS);
            }
        } while (!members.stream().allMatch(member -> member.assigned().equals(shareOf(member))) && !deadline.isPast());
    }

    /** Lets each member take a step; returns whether all are at rest. */
    private boolean goOn() throws IOException {
        boolean atRest = waiting.isEmpty();
        for (MixedMember member : members) {
            KafkaConnection connection = target.connection(member.name());
            if (!waiting.containsKey(member)) {
                heartbeat(member);
            } else if (connection.hasAnswer()) {
                KafkaConnection.Sent sent = waiting.remove(member);
                take(
                        member,
                        sent.api(),
                        JsonMessages.json(connection.receive(sent, CaseConnections.ANSWER_MILLIS), sent.version()));
            }
        }
        return atRest && waiting.isEmpty();
    }

    private void heartbeat(MixedMember member) throws IOException {
        if (errorOf(target.call(ApiMessageType.HEARTBEAT, 4, member.ofGeneration(member.epoch()))) != Errors.NONE) {
            join(member);
        }
    }

    private void take(MixedMember member, ApiMessageType api, JsonNode answer) throws IOException {
        boolean isJoin = api == ApiMessageType.JOIN_GROUP;
        if (isJoin) {
            member.joined(answer);
        } else {
            member.synced(answer);
        }
        if (errorOf(answer) != Errors.NONE) {
            join(member);
        } else if (isJoin) {
            sync(member, answer.path("members"));
        }
    }

    private void join(MixedMember member) throws IOException {
        send(
                member,
                ApiMessageType.JOIN_GROUP,
                member.isStatic() ? STATIC_JOIN : DYNAMIC_JOIN,
                member.join(new TreeSet<>()));
    }

    /** @param listed empty unless the member is the leader */
    private void sync(MixedMember member, JsonNode listed) throws IOException {
        ObjectNode body = member.sync(member.epoch());
        ArrayNode assignments = body.putArray("assignments");
        for (JsonNode each : listed) {
            String id = each.path("memberId").asText();
            members.stream()
                    .filter(other -> id.equals(other.id()) || id.startsWith(other.name() + "-"))
                    .forEach(other -> assignments
                            .addObject()
                            .put("memberId", id)
                            .put("assignment", target.variable("asg:" + String.join(",", shareOf(other)))));
        }
        send(member, ApiMessageType.SYNC_GROUP, SYNC, body);
    }

    /** Round robin, so that an upgrade has partitions to move. */
    private SortedSet<String> shareOf(MixedMember member) {
        TreeSet<String> share = new TreeSet<>();
        for (String topic : member.topics()) {
            List<MixedMember> readers = members.stream()
                    .filter(each -> each.topics().contains(topic))
                    .toList();
            for (int i = readers.indexOf(member); i < MixedGroup.PARTITIONS; i += readers.size()) {
                share.add(topic + "=" + i);
            }
        }
        return share;
    }

    private void send(MixedMember member, ApiMessageType api, short version, ObjectNode body) throws IOException {
        KafkaConnection connection = target.connection(member.name());
        waiting.put(member, connection.send(api, version, member.name(), JsonMessages.request(api, body, version)));
    }
}
