package io.muster.core.consumer;

import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.migration.Adoption;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.KnownConnections;
import io.muster.core.value.TimerKey;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.member.ConnectionUse;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * KafkaJS, librdkafka and kafka-go drop their member id when they lose their coordinator, and join again without a leave. A new leader
 * gives the old id a whole session, and its partitions would wait for that. So a new member shortens the sessions of the members with its
 * client id and address whose heartbeats this leader has not had. A live one gets its session back with its next heartbeat (ADR 34).
 */
final class AbandonedMembers {
    /** Above the clients' default heartbeat interval. */
    private static final int MIN_GRACE_MILLIS = 4_000;

    private static final int GRACES_PER_SESSION = 8;

    private AbandonedMembers() {}

    /** Costs O(members) in a decision that adds a member, as its new target does. */
    static void shortenSessions(GroupDraft draft, Collection<Arrival> arrivals) {
        Set<String> newcomers = new HashSet<>();
        Set<String> connections = new HashSet<>();
        for (Arrival arrival : arrivals) {
            if (arrival.command() instanceof ClassicCommand.Join join
                    && join.connection().isKnown()
                    && draft.before().typed().find(join.memberId()).isEmpty()) {
                newcomers.add(nameOf(join.client()));
                connections.add(join.connection().id());
            }
        }
        if (newcomers.isEmpty() || !Adoption.holds(draft.group())) {
            return;
        }

        long ledMillis =
                draft.clock().nowMillis() - draft.memory().connections().completeSinceMillis();
        if (draft.clock().wallMillis() - draft.group().typed().migration().sinceMillis() <= ledMillis) {
            return; // this leader has adopted the members, and need not have heard from them yet
        }
        draft.group().typed().members().all().stream()
                .filter(member -> member.isClassic() && member.profile().instanceId() == null)
                .collect(Collectors.groupingBy(
                        member -> nameOf(member.profile().client()), TreeMap::new, Collectors.<GroupMember>toList()))
                .forEach((name, namesakes) -> {
                    if (newcomers.contains(name)) {
                        shortenIfReplaced(draft, namesakes, connections);
                    }
                });
    }

    /** A client may still commit under the id that it drops, and its last heartbeat may have waited on the connection of its new join. */
    private static void shortenIfReplaced(GroupDraft draft, List<GroupMember> namesakes, Set<String> connections) {
        KnownConnections known = draft.memory().connections();
        List<GroupMember> inherited = namesakes.stream()
                .filter(member ->
                        !known.newest().containsKey(new ConnectionUse(member.id(), ConnectionUse.CLASSIC_JOINS)))
                .toList();
        List<GroupMember> missing = inherited.stream()
                .filter(member -> known.ofHeartbeats(member.id())
                        .map(last -> connections.contains(last.id()))
                        .orElse(true))
                .toList();
        if (missing.size() > namesakes.size() - inherited.size()) {
            return; // more than have joined, so some are only late
        }
        for (GroupMember member : missing) {
            int sessionMillis = member.sessionTimeoutMillis(draft.config(GroupConfigs.CONSUMER_SESSION_TIMEOUT));
            draft.arm(
                    new TimerKey(TimerKey.Kind.SESSION, member.id()),
                    Math.max(MIN_GRACE_MILLIS, sessionMillis / GRACES_PER_SESSION),
                    member.epoch());
        }
    }

    private static String nameOf(ClientInfo client) {
        return client.clientHost() + " " + client.clientId();
    }
}
