package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.WhatIfResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What {@code muster groups what-if} prints. */
final class WhatIfOutput {
    private static final String NL = System.lineSeparator();

    private WhatIfOutput() {}

    static Output of(WhatIfResponse answer) {
        Table table = new Table("MEMBER", "CLIENT", "GAINS", "LOSES", "NOW", "THEN");
        answer.getMembersList()
                .forEach(each -> table.row(
                        each.getMemberId(),
                        each.getAdded() ? "(added)" : each.getClientId(),
                        each.getGains(),
                        each.getLoses(),
                        GroupText.assignment(each.getBefore()),
                        each.getRemoved() ? "(removed)" : GroupText.assignment(each.getAfter())));
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("assignor", answer.getAssignor());
        json.put("total", answer.getTotal());
        json.put("moved", answer.getMoved());
        json.put("movedBetweenStaying", answer.getMovedBetweenStaying());
        json.put("newCopies", answer.getNewCopies());
        json.put(
                "members",
                answer.getMembersList().stream()
                        .map(each -> json(each, answer.getType()))
                        .toList());
        json.put("notes", List.copyOf(answer.getNotesList()));
        return new Output(
                table + NL + NL + ExplainOutput.wrap("", String.join(" ", answer.getNotesList())), Json.write(json));
    }

    private static Map<String, Object> json(WhatIfResponse.Member member, AdminWire.GroupType type) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("memberId", member.getMemberId());
        json.put("clientId", member.getClientId());
        json.put("added", member.getAdded());
        json.put("removed", member.getRemoved());
        json.put("gains", member.getGains());
        json.put("loses", member.getLoses());
        json.put("before", GroupJson.assignment(member.getBefore(), type));
        json.put("after", GroupJson.assignment(member.getAfter(), type));
        return json;
    }
}
