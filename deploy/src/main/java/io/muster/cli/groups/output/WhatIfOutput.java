package io.muster.cli.groups.output;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.core.value.member.MemberNames;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.WhatIfResponse;
import java.util.List;

/** What {@code muster groups what-if} prints. */
public final class WhatIfOutput {
    private static final String NL = System.lineSeparator();

    private WhatIfOutput() {}

    public static Output of(AdminWire.WhatIfRequest request, WhatIfResponse answer) {
        Table table = new Table("MEMBER", "CLIENT", "GAINS", "LOSES", "NOW", "THEN");
        answer.getMembersList()
                .forEach(each -> table.tallRow(
                        List.of(
                                each.getMemberId(),
                                each.getAdded() ? "(added)" : MemberNames.ofClient(each.getClientId()),
                                each.getGains(),
                                each.getLoses()),
                        GroupText.assignment(each.getBefore()),
                        each.getRemoved() ? List.of("(removed)") : GroupText.assignment(each.getAfter())));
        Json json = new Json()
                .put("assignor", answer.getAssignor())
                .put("total", answer.getTotal())
                .put("moved", answer.getMoved())
                .put("movedBetweenStaying", answer.getMovedBetweenStaying())
                .put("newCopies", answer.getNewCopies())
                .putEach("members", answer.getMembersList(), each -> json(each, answer.getType()))
                .put("notes", answer.getNotesList())
                .put("byLoad", answer.getByLoad())
                .put("load", answer.hasLoad() ? LoadOutput.json(new Json(), answer.getLoad()) : null);
        String notes = ExplainOutput.wrap("", String.join(" ", answer.getNotesList()));
        String advice = request.getByLoad() ? LoadOutput.advice(answer.getLoad()) : "";
        return new Output(table + NL + NL + LoadOutput.tables(answer.getLoad()) + notes + advice, json);
    }

    private static Json json(WhatIfResponse.Member member, AdminWire.GroupType type) {
        return new Json()
                .put("memberId", member.getMemberId())
                .put("clientId", member.getClientId())
                .put("added", member.getAdded())
                .put("removed", member.getRemoved())
                .put("gains", member.getGains())
                .put("loses", member.getLoses())
                .put("before", GroupJson.assignment(member.getBefore(), type))
                .put("after", GroupJson.assignment(member.getAfter(), type));
    }
}
