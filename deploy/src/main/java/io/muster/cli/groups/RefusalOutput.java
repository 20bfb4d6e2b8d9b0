package io.muster.cli.groups;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.support.Printable;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What {@code muster groups refusals} prints. */
final class RefusalOutput {
    private static final String NL = System.lineSeparator();

    private RefusalOutput() {}

    static Output of(String groupId, List<Refusal> refusals) {
        String text = refusals.isEmpty()
                ? "No client of group " + groupId + " was refused during the last day."
                : refusals.stream().map(RefusalOutput::text).collect(Collectors.joining(NL + NL));
        return new Output(text, Json.write(json(refusals)));
    }

    private static String text(Refusal refusal) {
        Table clients = new Table("  TIME", "CLIENT", "HOST", "MEMBER", "MESSAGE");
        refusal.getClientsList()
                .forEach(each -> clients.row(
                        "  " + toSeconds(each.getAtMillis()),
                        orDash(each.getClientId()),
                        each.getClientHost(),
                        orDash(each.getMemberId()),
                        orDash(each.getMessage())));
        return Printable.line(refusal.getRequest() + ": " + refusal.getError()) + ", "
                + (refusal.getCount() == 1
                        ? "once"
                        : refusal.getCount() + " times since " + toSeconds(refusal.getFirstAtMillis()))
                + NL + clients;
    }

    /** One line each. */
    static String table(List<Refusal> refusals) {
        Table table = new Table("LAST", "COUNT", "REQUEST", "ERROR", "LAST CLIENT");
        refusals.forEach(each -> table.row(
                toSeconds(each.getLastAtMillis()),
                each.getCount(),
                each.getRequest(),
                each.getError(),
                each.getClientsCount() == 0 ? "-" : orDash(each.getClients(0).getClientId())));
        return table.toString();
    }

    static List<Map<String, Object>> json(List<Refusal> refusals) {
        return refusals.stream().map(RefusalOutput::json).toList();
    }

    private static Map<String, Object> json(Refusal refusal) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("request", refusal.getRequest());
        json.put("error", refusal.getError());
        json.put("count", refusal.getCount());
        json.put("firstAt", ExplainOutput.time(refusal.getFirstAtMillis()));
        json.put("lastAt", ExplainOutput.time(refusal.getLastAtMillis()));
        json.put(
                "clients",
                refusal.getClientsList().stream()
                        .map(each -> new TreeMap<>(Map.of(
                                "clientId",
                                each.getClientId(),
                                "clientHost",
                                each.getClientHost(),
                                "memberId",
                                each.getMemberId(),
                                "message",
                                each.getMessage(),
                                "at",
                                ExplainOutput.time(each.getAtMillis()))))
                        .toList());
        return json;
    }

    static Instant toSeconds(long millis) {
        return Instant.ofEpochSecond(millis / 1_000);
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
