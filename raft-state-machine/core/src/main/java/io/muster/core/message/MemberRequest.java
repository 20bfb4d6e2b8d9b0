package io.muster.core.message;

import io.muster.core.value.member.ShardTime;
import java.util.List;

/** A member's own request. It names the connection that it came on, so that a late one can be refused ({@code MemberConnections}). */
public sealed interface MemberRequest extends Command
        permits MemberHeartbeat,
                ClassicCommand,
                CommitCommand.Admit,
                GroupCommand.RemoveMembers,
                GroupCommand.ShortenSession,
                GroupCommand.ConnectionClosed {
    /**
     * A client's connection to a gateway.
     *
     * @param id unique over all gateways and time; see {@code ConnectionId}
     * @param ageMillis how long ago it was opened
     * @param timesAtOpen the latest times of shards that its gateway had received when it was opened
     */
    record Connection(String id, long ageMillis, List<ShardTime> timesAtOpen) {
        /** Of an operator's request, and until the gateway adds the connection. Such a request is never late. */
        public static final Connection UNKNOWN = justOpened("");

        public Connection {
            timesAtOpen = List.copyOf(timesAtOpen);
        }

        /** A connection that was just opened, by a gateway that has received no times. */
        public static Connection justOpened(String id) {
            return new Connection(id, 0, List.of());
        }

        public boolean isKnown() {
            return !id.isEmpty();
        }

        /** The same connection so many milliseconds later. */
        public Connection after(long millis) {
            return new Connection(id, ageMillis + millis, timesAtOpen);
        }

        /** The same connection with only this shard's time. */
        public Connection forShard(int shard) {
            return new Connection(
                    id,
                    ageMillis,
                    timesAtOpen.stream().filter(time -> time.shard() == shard).toList());
        }

        /** Whether it was certainly opened after this time. */
        public boolean wasOpenedAfter(ShardTime time) {
            return timesAtOpen.stream().anyMatch(known -> known.hasReached(time));
        }

        /** Whether its gateway knew only an earlier time of that shard when it was opened. */
        public boolean wasOpenedBeforeReceiving(ShardTime time) {
            return timesAtOpen.stream().anyMatch(known -> known.shard() == time.shard() && !known.hasReached(time));
        }
    }

    Connection connection();

    /** The same request with the connection as it is now. */
    MemberRequest withConnection(Connection current);
}
