package io.muster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The connection on which a client sends heartbeats. One that the client gives up still delivers its last heartbeat, late. That must
 * be refused once the member has been answered on a newer connection.
 */
final class HeartbeatConnection {
    /** Connections that were opened within this time of each other have no order (ADR 4). */
    private static final int TOLERANCE_MILLIS = 500;

    private static final int MAX_DELAY_MILLIS = 12_000;

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private SimulatedGateway.@Nullable Connection current;
    private @Nullable Answered lastJoin;
    private @Nullable Answered last;

    /** A heartbeat that succeeded, and the term of the only leader when it was sent, 0 if there was no such. */
    private record Answered(String memberId, long openedAt, long sentAt, long answeredAt, long term) {}

    HeartbeatConnection(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time();
    }

    /** See {@link SimulatedCluster#askAsMember}. */
    void send(MemberHeartbeat heartbeat, BiConsumer<Long, Response> hear) {
        SimulatedGateway.Connection used = open();
        long sentAt = time.now();
        long term = cluster.termOfOnlyLeader();
        cluster.askAsMember(heartbeat.withConnection(used.asOfNow()), heartbeat.memberId(), (applied, response) -> {
            if (!(response instanceof Response.Refused refused)) {
                last = new Answered(heartbeat.memberId(), used.openedAt(), sentAt, time.now(), term);
                lastJoin = heartbeat.joins() ? last : lastJoin;
            } else if (refused.error() == GroupError.CONNECTION_SUPERSEDED && used == current) {
                current = null;
            }
            hear.accept(applied, response);
        });
    }

    /** The heartbeat is held up before its gateway reads it, or behind the gateway. The client goes on elsewhere. */
    void giveUp(MemberHeartbeat heartbeat) {
        SimulatedGateway.Connection used = open();
        MemberRequest.Connection asRead = used.asOfNow();
        boolean behindGateway = asRead.ageMillis() == 0 && time.chance(50);
        current = null;
        if (!time.isCalm()) {
            time.after(
                    time.pick(MAX_DELAY_MILLIS),
                    () -> deliver(heartbeat.withConnection(behindGateway ? asRead : used.asOfNow()), used.openedAt()));
        }
    }

    private void deliver(MemberHeartbeat late, long openedAt) {
        Answered join = lastJoin;
        Answered any = last;
        long sentAt = time.now();
        long term = cluster.termOfOnlyLeader();
        time.trace("a late heartbeat arrives: %s", late);
        cluster.askAsMember(late, late.memberId(), (applied, response) -> {
            if (response instanceof Response.Refused refused) {
                cluster.checks().requests().lateHeartbeatRefused(refused.error());
                return;
            }
            boolean sameLeader = any != null
                    && any.term() == term
                    && cluster.checks().sessions().doubtedAt(late.groupId()) < any.sentAt();
            boolean superseded =
                    supersedes(join, late, openedAt, sentAt) || (sameLeader && supersedes(any, late, openedAt, sentAt));
            assertThat(superseded && term != 0 && term == cluster.termOfOnlyLeader())
                    .as("%s was carried out after %s and %s", late, join, any)
                    .isFalse();
        });
    }

    /** The log forgets a member's connections with the member. */
    private boolean supersedes(@Nullable Answered newer, MemberHeartbeat late, long openedAt, long sentAt) {
        return newer != null
                && newer.memberId().equals(late.memberId())
                && newer.openedAt() > openedAt + TOLERANCE_MILLIS
                && newer.answeredAt() + TOLERANCE_MILLIS < sentAt
                && !cluster.checks()
                        .groups()
                        .wasRemovedBetween(
                                late.groupId(),
                                late.memberId(),
                                newer.sentAt(),
                                late.leaves() ? sentAt - 1 : time.now());
    }

    private SimulatedGateway.Connection open() {
        if (current == null) {
            current = cluster.gateway().connect();
        }
        return current;
    }
}
