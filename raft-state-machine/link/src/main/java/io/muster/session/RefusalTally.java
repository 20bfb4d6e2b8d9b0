package io.muster.session;

import static io.muster.core.limit.ClientText.truncate;

import io.muster.core.limit.RefusalCause;
import io.muster.core.value.member.ClientInfo;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the responses of one gateway that had one error, for one group and kind of request (ADR 16). Texts are cut
 * short, because clients choose them. Times are milliseconds since 1970 by the gateway's clock.
 *
 * @param clients the last {@link #MAX_CLIENTS} that were refused, the latest first
 */
public record RefusalTally(
        Key key, Pool pool, long count, long firstAtMillis, long lastAtMillis, List<RefusedClient> clients) {
    public static final int MAX_CLIENTS = 3;

    private static final int MAX_ID_LENGTH = 128;
    private static final int MAX_TEXT_LENGTH = 300;

    public RefusalTally {
        clients = clients.stream().limit(MAX_CLIENTS).toList();
    }

    /** Each pool is bounded by itself, so that a flood in one displaces nothing in the others. */
    public enum Pool {
        /** Refusals of Muster's groups that have a cause in the group or its clients. */
        OWNED,
        /** Refusals of groups that Muster does not have. Any client can make up such ids. */
        UNKNOWN_GROUP,
        /** Errors that tell the client to retry. An outage brings them to all groups at once. */
        TRANSIENT
    }

    /**
     * What is counted together.
     *
     * @param request Kafka's name of the API
     * @param error Kafka's name of the error
     */
    public record Key(String groupId, String request, String error, String gatewayId) implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparing(Key::groupId)
                .thenComparing(Key::request)
                .thenComparing(Key::error)
                .thenComparing(Key::gatewayId);

        public Key {
            groupId = truncate(groupId, MAX_TEXT_LENGTH);
            request = truncate(request, MAX_ID_LENGTH);
            error = truncate(error, MAX_ID_LENGTH);
            gatewayId = truncate(gatewayId, MAX_ID_LENGTH);
        }

        /** Keeps a hash map fast when a client chooses group ids that collide. */
        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }

        boolean isOf(String id) {
            return groupId.equals(keptId(id));
        }

        static String keptId(String groupId) {
            return truncate(groupId, MAX_TEXT_LENGTH);
        }
    }

    /** A client and the last refusal that it got. The member id and the message may be empty. */
    public record RefusedClient(ClientInfo client, String memberId, RefusalCause cause, String message, long atMillis) {
        public RefusedClient {
            client = new ClientInfo(
                    truncate(client.clientId(), MAX_ID_LENGTH), truncate(client.clientHost(), MAX_ID_LENGTH));
            memberId = truncate(memberId, MAX_ID_LENGTH);
            message = message.length() > MAX_TEXT_LENGTH ? truncate(message, MAX_TEXT_LENGTH - 3) + "..." : message;
        }
    }

    /** The tally of a single refusal. */
    public static RefusalTally of(Key key, Pool pool, RefusedClient client) {
        return new RefusalTally(key, pool, 1, client.atMillis(), client.atMillis(), List.of(client));
    }

    /** The sum of both, under this tally's key and pool. Between equal times, this tally's clients count as the later ones. */
    public RefusalTally plus(RefusalTally other) {
        Map<ClientInfo, RefusedClient> latest = new LinkedHashMap<>();
        Stream.concat(clients.stream(), other.clients.stream())
                .sorted(Comparator.comparingLong(RefusedClient::atMillis).reversed())
                .forEach(each -> latest.putIfAbsent(each.client(), each));
        return new RefusalTally(
                key,
                pool,
                count + other.count,
                Math.min(firstAtMillis, other.firstAtMillis),
                Math.max(lastAtMillis, other.lastAtMillis),
                List.copyOf(latest.values()));
    }
}
