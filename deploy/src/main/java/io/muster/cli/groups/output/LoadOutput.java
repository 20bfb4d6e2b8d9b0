package io.muster.cli.groups.output;

import io.muster.admin.health.StandIns;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.core.value.member.MemberNames;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupLoad;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** What {@code muster groups load} prints, and {@code what-if} of it. */
public final class LoadOutput {
    private static final String NL = System.lineSeparator();

    private LoadOutput() {}

    public static Output of(String groupId, GroupLoad load) {
        String text = tables(load) + ExplainOutput.wrap("", load.getText()) + advice(load) + NL + NL
                + "Assigned by load: " + (load.getBalancing() ? "yes" : "no") + NL
                + "Members needed:   " + needed(load);
        return new Output(text, json(new Json().put("groupId", groupId), load));
    }

    private static String needed(GroupLoad load) {
        if (!load.hasMembersNeeded()) {
            return "not known yet, because a capacity shows only while there is a backlog";
        }
        if (load.getCapacityKnown()) {
            return load.getMembersNeeded() + (load.getBalancing() ? "" : ", if assigned by load");
        }
        boolean isPresentSize = load.getMembersNeeded() == load.getMembersCount() + load.getOmittedMembers();
        return load.getMembersNeeded() + (isPresentSize ? ", the present size" : ", a size to try")
                + " and not a measurement: the capacity of a typical member is not known";
    }

    /** For a group whose leader reports no load. The JSON has the same keys. */
    public static Output unknown(GroupDetails group) {
        String reason;
        if (group.getMembersCount() == 0 || (group.hasMigration() && !StandIns.isPossible(group))) {
            reason = StandIns.whyNone(group);
        } else {
            reason = "it has not been sampled yet, or its leader " + group.getLeaderId()
                    + " does not measure it: it has "
                    + (group.hasMigration() ? "health.allGroups" : "health.enabled") + " off or lacks the heap";
        }
        String text = "The load of group " + group.getGroupId() + " is not known, because " + reason + ".";
        GroupLoad none = GroupLoad.newBuilder().setText(text).build();
        return new Output(
                ExplainOutput.wrap("", text),
                json(new Json().put("groupId", group.getGroupId()), none).put("balancing", null));
    }

    /** On lines of its own, if there is any. */
    static String advice(GroupLoad load) {
        return load.getAdvice().isEmpty() ? "" : NL + ExplainOutput.advice("", load.getAdvice());
    }

    /** The members and the moves, each followed by an empty line if there are any. */
    static String tables(GroupLoad load) {
        Map<String, String> names = new HashMap<>();
        Table members = new Table(
                "MEMBER", "CLIENT", "STATE", "RATE/S", "CAPACITY/S", "BUSY", "BACKLOG", "RATE/S THEN", "BUSY THEN");
        for (GroupLoad.Member each : load.getMembersList()) {
            String client = MemberNames.ofClient(each.getClientId());
            names.put(
                    each.getMemberId(),
                    client.isEmpty() ? each.getMemberId() : client + " (" + each.getMemberId() + ")");
            members.row(
                    each.getMemberId(),
                    Table.orDash(client),
                    constant(each.getState()).toLowerCase(Locale.ROOT).replace('_', ' '),
                    rate(each.getRate()),
                    capacity(each),
                    busy(each, each.getRate()),
                    each.getBacklog(),
                    load.getMovesCount() == 0 ? "-" : rate(each.getRateAfter()),
                    load.getMovesCount() == 0 ? "-" : busy(each, each.getRateAfter()));
        }
        Table moves = new Table("MOVE", "FROM", "TO");
        load.getMovesList()
                .forEach(move -> moves.row(
                        move.getName(),
                        Table.orDash(names.getOrDefault(move.getFromMemberId(), move.getFromMemberId())),
                        names.getOrDefault(move.getToMemberId(), move.getToMemberId())));
        return (load.getMembersCount() == 0 ? "" : members + NL + NL)
                + (load.getOmittedMembers() == 0
                        ? ""
                        : "Not listed: " + load.getOmittedMembers() + " less busy." + NL + NL)
                + (load.getMovesCount() == 0 ? "" : moves + NL + NL);
    }

    /** A value of a later release is unknown too. */
    private static String constant(Enum<?> value) {
        return EnumNames.constant(value).replaceAll("UNSPECIFIED|UNRECOGNIZED", "UNKNOWN");
    }

    private static String rate(double perSecond) {
        return String.format(Locale.ROOT, perSecond > 0 && perSecond < 10 ? "%.1f" : "%.0f", perSecond);
    }

    private static String capacity(GroupLoad.Member member) {
        if (member.hasCapacity()) {
            return rate(member.getCapacity());
        }
        return member.getHandled() > 0 ? ">=" + rate(member.getHandled()) : "-";
    }

    private static String busy(GroupLoad.Member member, double rate) {
        return member.getCapacity() > 0 ? Math.round(100 * rate / member.getCapacity()) + "%" : "-";
    }

    /** Adds the load's keys to an object. */
    static Json json(Json object, GroupLoad load) {
        return object.put("balancing", load.getBalancing())
                .put("verdict", constant(load.getVerdict()))
                .put("text", load.getText())
                .put("advice", load.getAdvice())
                .put("obstacle", load.getObstacle().isEmpty() ? null : load.getObstacle())
                .put("capacityKnown", load.getCapacityKnown())
                .put("membersNeeded", load.hasMembersNeeded() ? load.getMembersNeeded() : null)
                .putEach("members", load.getMembersList(), LoadOutput::json)
                .put("omittedMembers", load.getOmittedMembers())
                .putEach("moves", load.getMovesList(), LoadOutput::json);
    }

    private static Json json(GroupLoad.Member member) {
        return new Json()
                .put("memberId", member.getMemberId())
                .put("clientId", member.getClientId())
                .put("state", constant(member.getState()))
                .put("rate", member.getRate())
                .put("rateAfter", member.getRateAfter())
                .put("capacity", member.hasCapacity() ? member.getCapacity() : null)
                .put("handled", member.getHandled())
                .put("backlog", member.getBacklog());
    }

    private static Json json(GroupLoad.Move move) {
        return new Json()
                .put("name", move.getName())
                .put("fromMemberId", move.getFromMemberId().isEmpty() ? null : move.getFromMemberId())
                .put("toMemberId", move.getToMemberId());
    }
}
