package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientText;
import io.muster.core.message.MemberProfile;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryDetail.Kind;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the details of history entries. */
public final class HistoryMessages {
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_LISTED = 10;

    private HistoryMessages() {}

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

    /** Joins and removals get the client id and host, because describe no longer shows a member that has left. */
    public static HistoryDetail.Who ofMember(Reason reason, MemberProfile member) {
        ClientInfo client = new ClientInfo(
                ClientText.truncate(member.client().clientId(), MAX_NAME_LENGTH),
                ClientText.truncate(member.client().clientHost(), MAX_NAME_LENGTH));
        return new HistoryDetail.Who(
                Objects.requireNonNullElse(member.instanceId(), ""),
                reason.isJoinOrRemoval() ? Optional.of(client) : Optional.empty());
    }

    /** The detail for a join into a new or empty group. */
    public static HistoryDetail ofFirst(boolean createsGroup, boolean wasEmpty) {
        if (createsGroup) {
            return HistoryDetail.of(Kind.FOUNDED_GROUP);
        }
        return HistoryDetail.of(wasEmpty ? Kind.JOINED_EMPTY_GROUP : Kind.OTHER);
    }

    /** As in {@code 3 classic members}. */
    public static String ofClassicMembers(int count) {
        return count + (count == 1 ? " classic member" : " classic members");
    }

    /** As in {@code tasks 0_1, 0_2}. */
    public static String ofTasks(Partitions<String> tasks) {
        return "tasks " + abbreviated(TaskId.of(tasks));
    }

    /** Why a member's session is over. */
    public static HistoryDetail ofSession(boolean wasAway) {
        return wasAway
                ? HistoryDetail.of(Kind.STAYED_AWAY)
                : HistoryDetail.of("no heartbeat within the session timeout");
    }

    /** Why a member is removed before the end of its session. */
    public static HistoryDetail ofDisconnect(int graceMillis) {
        return HistoryDetail.of(Kind.GRACE_TIME_OVER, graceMillis, "");
    }

    /** Whether a member was removed {@linkplain #ofDisconnect after its grace time}. */
    public static boolean isOfDisconnect(HistoryEntry entry) {
        return entry.is(Kind.GRACE_TIME_OVER);
    }

    /** Some of the names, and how many more there are. */
    public static String abbreviated(Collection<?> names) {
        String first = names.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "));
        int more = names.size() - MAX_LISTED;
        return more > 0 ? first + " and " + more + " more" : first;
    }
}
