package io.muster.cli.groups.output;

import static io.muster.cli.client.Table.orDash;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.support.Printable;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code muster groups refusals} prints. */
public final class RefusalOutput {
    private static final String NL = System.lineSeparator();

    private RefusalOutput() {}

    public static Output of(String groupId, List<Refusal> refusals) {
        String text = refusals.isEmpty()
                ? "No client of group " + groupId + " was refused during the last day."
                : refusals.stream().map(RefusalOutput::text).collect(Collectors.joining(NL + NL));
        return new Output(text, refusals.stream().map(RefusalOutput::json).toList());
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

    static Json json(Refusal refusal) {
        return new Json()
                .put("request", refusal.getRequest())
                .put("error", refusal.getError())
                .put("count", refusal.getCount())
                .put("firstAt", Json.time(refusal.getFirstAtMillis()))
                .put("lastAt", Json.time(refusal.getLastAtMillis()))
                .putEach("clients", refusal.getClientsList(), RefusalOutput::json);
    }

    private static Json json(Refusal.Client client) {
        return new Json()
                .put("at", Json.time(client.getAtMillis()))
                .put("clientHost", client.getClientHost())
                .put("clientId", client.getClientId())
                .put("memberId", client.getMemberId())
                .put("message", client.getMessage());
    }

    public static Instant toSeconds(long millis) {
        return Instant.ofEpochSecond(millis / 1_000);
    }
}
