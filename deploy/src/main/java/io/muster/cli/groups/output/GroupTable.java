package io.muster.cli.groups.output;

import io.muster.admin.finding.ForeignClaimFindings;
import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Table;
import io.muster.core.value.Durations;
import io.muster.rpc.proto.AdminWire.GroupHealth;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Verdict;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code muster groups list}: a row for each group, and a sentence for the first that need one. */
public final class GroupTable {
    private static final int MAX_SENTENCES = 10;
    private static final String NL = System.lineSeparator();

    private GroupTable() {}

    public static String of(List<GroupListing> groups) {
        Table table =
                new Table("GROUP", "TYPE", "STATE", "EPOCH", "MEMBERS", "LAG", "BEHIND", "LAST REBALANCE", "HEALTH");
        for (GroupListing group : groups) {
            GroupHealth health = group.getHealth();
            table.row(
                    group.getGroupId(),
                    GroupText.type(group.getType()),
                    GroupText.state(group.getState()),
                    group.getType() == GroupType.GROUP_TYPE_CLASSIC ? "-" : group.getGroupEpoch(),
                    group.getMembers(),
                    health.hasLag() ? (health.getLagTrouble().isEmpty() ? "" : ">") + health.getLag() : "-",
                    health.hasLagMillis() ? behind(health.getLagMillis(), health.getLagMillisIsLowerBound()) : "-",
                    health.hasLastRebalance()
                            ? RefusalOutput.toSeconds(health.getLastRebalance().getStartedAtMillis())
                            : "-",
                    health(group) + pause(health) + migration(group) + adoption(group));
        }
        List<String> sentences = Stream.concat(
                        foreignClaims(groups), groups.stream().flatMap(GroupTable::sentences))
                .toList();
        String shown = sentences.stream()
                .limit(MAX_SENTENCES)
                .map(sentence -> NL + NL + ExplainOutput.wrap("", sentence))
                .collect(Collectors.joining());
        return table
                + shown
                + (sentences.size() > MAX_SENTENCES
                        ? NL + NL + "For the other " + (sentences.size() - MAX_SENTENCES)
                                + ", see muster groups explain GROUP."
                        : "")
                + howToAdopt(groups);
    }

    /** Samples lie seconds apart, so fractions would say more than is known. */
    static String behind(long millis, boolean isLowerBound) {
        long wholeMillis = millis / 1_000 * 1_000;
        return (isLowerBound ? ">" : "") + (wholeMillis <= 0 ? "0 s" : Durations.text(wholeMillis));
    }

    private static String health(GroupListing group) {
        GroupHealth health = group.getHealth();
        if (health.hasWorst()) {
            return EnumNames.words(health.getWorst().getSeverity()) + ": "
                    + health.getWorst().getKind();
        }
        if (!group.hasHealth()) {
            return "not sampled";
        }
        if (health.getTooEarly()) {
            return "too early to tell";
        }
        if (!health.getLagTrouble().isEmpty()) {
            return "lag unknown";
        }
        return health.getCannotTell().isEmpty() ? "ok" : "cannot tell";
    }

    private static String pause(GroupHealth health) {
        return health.getFullyPaused() ? ", paused" : health.getPaused() ? ", partly paused" : "";
    }

    private static String migration(GroupListing group) {
        return switch (group.getMigration().getVerdict()) {
            case VERDICT_READY -> ", can migrate";
            case VERDICT_BLOCKED -> ", cannot migrate";
            case VERDICT_NOT_BEGUN -> ", at the brokers";
            case VERDICT_NOT_APPLICABLE ->
                switch (group.getMigration().getClients()) {
                    case CLIENTS_OFFSETS_ONLY -> ", only offsets";
                    case CLIENTS_OTHER_CLUSTER -> ", in another Muster cluster";
                    default -> ", at the brokers";
                };
            case VERDICT_UNKNOWN, VERDICT_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    private static String adoption(GroupListing group) {
        Verdict verdict = group.getMigration().getAdoption();
        return verdict == Verdict.VERDICT_READY
                ? ", can be adopted"
                : verdict == Verdict.VERDICT_BLOCKED ? ", cannot be adopted" : "";
    }

    /** One group serves as the example, if possible one that needs nothing but the command. */
    private static String howToAdopt(List<GroupListing> groups) {
        return Stream.of(Verdict.VERDICT_READY, Verdict.VERDICT_NOT_BEGUN)
                .flatMap(verdict ->
                        groups.stream().filter(group -> group.getMigration().getAdoption() == verdict))
                .findFirst()
                .map(group -> NL
                        + NL
                        + ExplainOutput.advice(
                                "",
                                group.getGroupId() + ": " + group.getMigration().getAdoptionText()))
                .orElse("");
    }

    /** A lost cluster leaves all of its groups with the same finding and the same remedy. */
    private static Stream<String> foreignClaims(List<GroupListing> groups) {
        return groups.stream()
                .map(group -> group.getHealth().getWorst())
                .filter(ForeignClaimFindings::is)
                .distinct()
                .map(finding -> finding.getKind() + ": " + finding.getText() + " " + finding.getAdvice());
    }

    private static Stream<String> sentences(GroupListing group) {
        if (ForeignClaimFindings.is(group.getHealth().getWorst())) {
            return Stream.empty();
        }
        String obstacle = group.getMigration().getVerdict() == Verdict.VERDICT_BLOCKED
                ? group.getMigration().getText()
                : "";
        GroupHealth health = group.getHealth();
        String finding = health.hasWorst() || health.getLagTrouble().isEmpty()
                ? health.getWorst().getText()
                : "The lag is not fully known: " + health.getLagTrouble() + ".";
        String text = (finding + " " + obstacle).strip();
        return text.isEmpty() ? Stream.empty() : Stream.of(group.getGroupId() + ": " + text);
    }
}
