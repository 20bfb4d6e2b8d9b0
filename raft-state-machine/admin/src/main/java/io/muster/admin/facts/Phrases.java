package io.muster.admin.facts;

import io.muster.core.state.HistoryMessages;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.member.MemberNames;
import io.muster.core.value.member.MemberOrigin;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the counts, times and names from which explanations are built. */
public final class Phrases {
    private Phrases() {}

    /** Formats a count, as in {@code 1 member} or {@code 1,200 members}. */
    public static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    public static String times(long number) {
        return number == 1 ? "once" : number == 2 ? "twice" : count(number, "time");
    }

    public static String ago(long millis) {
        return millis < 1_000 ? "just now" : Durations.text(millis) + " ago";
    }

    public static String capitalize(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    public static String sentence(String text) {
        return capitalize(text) + (text.endsWith(".") ? "" : ".");
    }

    /** Removes the slash that Kafka puts before a client's address. */
    public static String plain(String text) {
        return text.replace(" at /", " at ");
    }

    public static String client(String clientId, String host) {
        return plain((clientId.isEmpty() ? "a client" : clientId) + " at " + host);
    }

    /** Names a member, as in {@code member billing-1 (7Kq at 10.0.0.7)}. A static member is named by its instance id. */
    public static String name(MemberOrigin member) {
        return (member.instanceId().isEmpty() ? "member " : "instance ") + MemberNames.label(member);
    }

    /** Names a partition's owner, as in {@code member billing-1 (7Kq)}. */
    public static String owner(PartitionLag lag) {
        return name(new MemberOrigin(lag.getMemberId(), "", "", new ClientInfo(lag.getClientId(), "")));
    }

    public static String partition(PartitionLag lag) {
        return lag.getTopic() + "-" + lag.getPartition();
    }

    /** Returns the member's name if there is only one, and otherwise the number of members. */
    public static String names(List<MemberOrigin> members) {
        return members.size() == 1 ? name(members.get(0)) : count(members.size(), "member");
    }

    /** Returns the noun for what groups of this type assign. */
    public static String unit(GroupType type) {
        return type == GroupType.STREAMS ? "task" : "partition";
    }

    /** Lists an assignment, as in {@code orders-0, orders-1} or {@code tasks 0_1, 0_2 (standby)}. */
    static String share(GroupType type, TaskAssignment share) {
        List<String> labels = new ArrayList<>();
        String separator = type == GroupType.STREAMS ? "_" : "-";
        share.active().forEach((key, number) -> labels.add(key + separator + number));
        share.standby().forEach((key, number) -> labels.add(key + separator + number + " (standby)"));
        share.warmup().forEach((key, number) -> labels.add(key + separator + number + " (warm-up)"));
        String noun = labels.size() == 1 ? "task " : "tasks ";
        return (type == GroupType.STREAMS ? noun : "") + HistoryMessages.abbreviated(labels);
    }

    public static String activity(String state) {
        if (state.equals(GroupState.NOT_READY.name())) {
            return "waiting for its topics";
        }
        return state.equals(GroupState.STABLE.name()) ? "stable" : "rebalancing";
    }
}
