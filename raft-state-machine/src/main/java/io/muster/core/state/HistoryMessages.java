package io.muster.core.state;

import io.muster.core.limit.ClientText;
import io.muster.core.message.MemberProfile;
import io.muster.core.value.ClientInfo;
import io.muster.core.value.Durations;
import io.muster.core.value.HistoryEntry;
import io.muster.core.value.HistoryEntry.Reason;
import io.muster.core.value.MemberOrigin;
import io.muster.core.value.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the details of history entries. */
public final class HistoryMessages {
    /** Clients choose much of a detail, and the last entry of a rebalance is written twice. */
    static final int MAX_DETAIL_LENGTH = 2_000;

    private static final int MAX_NAME_LENGTH = 200;
    /** The detail for a Streams member's request to stop the application. */
    public static final String ASKED_FOR_SHUTDOWN = "asked for a shutdown of the whole application";

    /** The detail for the end of that request in a group that is not empty. */
    public static final String SHUTDOWN_IS_OVER = "all members that were asked to shut down are gone";

    private static final String DISCONNECTED = "its connection closed, and no heartbeat came within the grace time of ";

    private static final int MAX_LISTED = 10;

    private static final Set<Reason> MEMBERSHIP_CHANGES = EnumSet.of(
            Reason.JOINED,
            Reason.RETURNED,
            Reason.LEFT,
            Reason.SESSION_EXPIRED,
            Reason.REVOCATION_TIMED_OUT,
            Reason.REMOVED_BY_OPERATOR,
            Reason.FENCED);

    private HistoryMessages() {}

    /** Appends how many members besides the first were affected. */
    public static String withOthers(String detail, int members) {
        return members == 1 ? detail : detail + (detail.isEmpty() ? "with " : ", with ") + (members - 1) + " more";
    }

    /** Describes topic changes, as in {@code orders has 6 partitions instead of 3, events is gone}. */
    public static String difference(SortedMap<String, TopicInfo> before, SortedMap<String, TopicInfo> after) {
        TreeSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        List<String> changes = new ArrayList<>();
        for (String name : names) {
            TopicInfo old = before.get(name);
            TopicInfo now = after.get(name);
            if (old == null || now == null || !old.equals(now)) {
                changes.add(name + change(old, now));
            }
        }
        return abbreviated(changes);
    }

    private static String change(@Nullable TopicInfo old, @Nullable TopicInfo now) {
        if (now == null) {
            return " is gone";
        }
        if (old == null) {
            return " is there, with " + partitions(now);
        }
        if (!old.id().equals(now.id())) {
            return " was created anew, with " + partitions(now);
        }
        return old.partitions() == now.partitions()
                ? " has replicas in other racks"
                : " has " + partitions(now) + " instead of " + old.partitions();
    }

    private static String partitions(TopicInfo topic) {
        return topic.partitions() + (topic.partitions() == 1 ? " partition" : " partitions");
    }

    /**
     * Prefixes the detail with the member's instance id, if any. Joins and removals also get the client id and host, because describe
     * no longer shows a member that has left.
     */
    public static String ofMember(Reason reason, MemberProfile member, String detail) {
        List<String> who = new ArrayList<>();
        if (member.instanceId() != null) {
            who.add("instance " + member.instanceId());
        }
        if (MEMBERSHIP_CHANGES.contains(reason)) {
            who.add("client " + ClientText.truncate(member.client().clientId(), MAX_NAME_LENGTH) + " at "
                    + ClientText.truncate(member.client().clientHost(), MAX_NAME_LENGTH));
        }
        String name = String.join(", ", who);
        return name + (name.isEmpty() || detail.isEmpty() ? "" : ": ") + detail;
    }

    /** The part of a detail that {@link #ofMember} put first for a join or removal. */
    public static String memberIn(String detail) {
        int end = detail.indexOf(": ");
        return end < 0 ? detail : detail.substring(0, end);
    }

    /** The member of a join or removal, as far as {@link #ofMember} recorded it. Empty for other entries. */
    public static Optional<MemberOrigin> originIn(HistoryEntry entry) {
        return MEMBERSHIP_CHANGES.contains(entry.reason())
                ? originIn(entry.memberId(), entry.detail())
                : Optional.empty();
    }

    /** Empty unless the detail begins with a client. */
    public static Optional<MemberOrigin> originIn(String memberId, String detail) {
        String who = memberIn(detail);
        String instanceId = "";
        int comma = who.indexOf(", client ");
        if (who.startsWith("instance ") && comma >= 0) {
            instanceId = who.substring("instance ".length(), comma);
            who = who.substring(comma + ", ".length());
        }
        int at = who.lastIndexOf(" at ");
        if (!who.startsWith("client ") || at < "client ".length()) {
            return Optional.empty();
        }
        ClientInfo client = new ClientInfo(who.substring("client ".length(), at), who.substring(at + " at ".length()));
        return Optional.of(new MemberOrigin(memberId, instanceId, "", client));
    }

    /** The part of a detail after {@link #memberIn}. */
    public static String afterMember(String detail) {
        return detail.substring(Math.min(detail.length(), memberIn(detail).length() + ": ".length()));
    }

    /** The detail for a join into a new or empty group. */
    public static String ofFirst(boolean createsGroup, boolean wasEmpty) {
        if (createsGroup) {
            return "founds the group";
        }
        return wasEmpty ? "the group was empty" : "";
    }

    /** As in {@code 3 classic members}. */
    public static String ofClassicMembers(int count) {
        return count + (count == 1 ? " classic member" : " classic members");
    }

    /** Why a member's session is over. */
    public static String ofSession(boolean wasAway) {
        return wasAway ? "did not come back within the session timeout" : "no heartbeat within the session timeout";
    }

    /** Why a member is removed before the end of its session. */
    public static String ofDisconnect(int graceMillis) {
        return DISCONNECTED + Durations.text(graceMillis);
    }

    /** Whether a member was removed {@linkplain #ofDisconnect after its grace time}. */
    public static boolean isOfDisconnect(HistoryEntry entry) {
        return entry.reason() == Reason.SESSION_EXPIRED && entry.detail().contains(DISCONNECTED);
    }

    /** Some of the names, and how many more there are. */
    public static String abbreviated(Collection<?> names) {
        String first = names.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "));
        int more = names.size() - MAX_LISTED;
        return more > 0 ? first + " and " + more + " more" : first;
    }
}
