package io.muster.wire;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.value.GroupError;
import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.DiagnoseResponse;
import io.muster.session.GatewayWarning;
import io.muster.session.GatewayWarning.Kind;
import io.muster.session.GatewayWarning.LeaderlessOffsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sentences that nodes, gateways and commands of 0.5.0 and earlier exchange in place of typed fields. No other class may read a peer's
 * sentence. None of these may change, and each can go once the releases that it names no longer run beside this one.
 */
public final class OlderPeers {
    /** The failure of an internal topic that the client may not create. Gateways up to 0.5.0 send it, and nodes up to 0.5.0 need it. */
    static final String UNAUTHORIZED_TOPIC = "Unauthorized to CREATE";

    /** How nodes of 0.2 to 0.4.0 refuse a certificate that is limited to groups. */
    public static final String UNKNOWN_ROLE = "the certificate is not valid for any role of this cluster";

    /**
     * How warnings begin. Gateways up to 0.5.0 send only the text, and nodes and commands up to 0.5.0 need it. 0.4.0 knows the first two
     * kinds.
     */
    private static final Map<Kind, String> WARNINGS = Map.of(
            Kind.UPSTREAM_UNREACHABLE, "upstream cannot be reached",
            Kind.STEPS_ASIDE, "steps aside",
            Kind.SILENT_CLIENTS, "client addresses are silent here, but reach other gateways",
            Kind.WRONG_LAYOUT, "the layout for direct records is wrong",
            Kind.UNCHECKED_LAYOUT, "the layout for direct records is not fully checked");

    /** A gateway of 0.5.0 sends this warning, and a node of 0.5.0 holds sessions by it. */
    private static final String LEADERLESS =
            "clients on the direct listener find no coordinator for these partitions of __consumer_offsets: ";

    private static final Pattern LEADERLESS_FORM =
            Pattern.compile(Pattern.quote(LEADERLESS) + "\\[(\\d{1,9}(?:, \\d{1,9})*+)] of ([1-9]\\d{0,8})");

    private static final Pattern LIMIT = Pattern.compile("\\(([A-Z_]{1,40})\\)");

    private OlderPeers() {}

    static List<String> deniedAmong(Map<String, String> failures) {
        return failures.keySet().stream()
                .filter(topic -> UNAUTHORIZED_TOPIC.equals(failures.get(topic)))
                .toList();
    }

    /** The warning in the words that an older peer recognizes. */
    static String textOf(GatewayWarning warning) {
        String start = WARNINGS.getOrDefault(warning.kind(), "");
        if (warning.kind() == Kind.UPSTREAM_UNREACHABLE) {
            return start;
        }
        return warning.leaderless()
                .map(offsets -> LEADERLESS + offsets.partitions() + " of " + offsets.total())
                .orElse(warning.text().startsWith(start) ? warning.text() : start + ": " + warning.text());
    }

    static GatewayWarning warningOf(String text) {
        Matcher parts = LEADERLESS_FORM.matcher(text);
        if (parts.matches()) {
            Stream<Integer> partitions = Stream.of(parts.group(1).split(", ")).map(Integer::valueOf);
            return new GatewayWarning(
                    new LeaderlessOffsets(partitions.toList(), Integer.parseInt(parts.group(2))), text);
        }
        Optional<Kind> kind = WARNINGS.entrySet().stream()
                .filter(start -> text.startsWith(start.getValue()))
                .map(Map.Entry::getKey)
                .findAny();
        return new GatewayWarning(kind.orElse(Kind.OTHER), text);
    }

    /** @param line of a node's status, where it begins with the gateway's id */
    static GatewayWarning.Reported reportedIn(String line) {
        String[] parts = line.split(": ", 2);
        String text = parts[parts.length - 1];
        return new GatewayWarning.Reported(
                parts[0], new GatewayWarning(warningOf(text).kind(), text));
    }

    /**
     * The cause of a refusal that a node or a gateway up to 0.5.0 sends without one. Those of 0.5.0 read this release's messages by the
     * same rules, so a message with one of these causes has to keep that part of its wording.
     *
     * @param error Kafka's name of it
     */
    static RefusalCause causeOf(String error, String message) {
        if (error.equals(GroupError.GROUP_ID_NOT_FOUND.name()) && message.endsWith(" not found.")) {
            return RefusalCause.Other.NO_SUCH_GROUP;
        }
        if (message.startsWith("The group waits for the end of another cluster's claim")) {
            return RefusalCause.Other.FOREIGN_CLAIM;
        }
        boolean isFull = error.equals(GroupError.GROUP_MAX_SIZE_REACHED.name()) && !message.isEmpty();
        return LIMIT.matcher(message)
                .results()
                .map(found -> RefusalCause.named(found.group(1)))
                .map(cause -> cause == ClientLimit.TOPICS_ADDED_TO_FULL_WATCH ? ServiceLimit.WATCHED_TOPICS : cause)
                .filter(OlderPeers::isNamedInMessages)
                .findFirst()
                .orElse(isFull ? ServiceLimit.GROUP_MAX_SIZE : RefusalCause.Other.NONE);
    }

    /** A message can quote a client, so the limits that only gateways measure are left out. */
    private static boolean isNamedInMessages(RefusalCause cause) {
        return cause.isLimit()
                && cause != ServiceLimit.MAX_CONNECTIONS
                && cause != ServiceLimit.MAX_CONNECTIONS_PER_ADDRESS
                && cause != ServiceLimit.OPEN_FILES;
    }

    /**
     * Judges the doctor's results of a node up to 0.5.0 as this release would, so that an exit code does not depend on which node answers.
     * Leaves the results of a later node as they are.
     */
    public static DiagnoseResponse revise(DiagnoseResponse answer) {
        boolean mixed = answer.getResultsList().stream()
                .anyMatch(each -> each.getCheck().equals("versions") && each.getSeverity() == Severity.SEVERITY_NOTE);
        DiagnoseResponse.Builder revised = answer.toBuilder();
        revised.getResultsBuilderList().stream()
                .filter(each -> !each.hasTolerated() && each.getSeverityValue() >= Severity.SEVERITY_WARNING_VALUE)
                .forEach(each -> revise(each, mixed));
        return revised.build();
    }

    private static void revise(CheckResult.Builder result, boolean mixed) {
        String summary = result.getSummary();
        boolean isNote = switch (result.getCheck()) {
            case "groups" -> mixed;
            case "certificates" -> mixed && summary.contains(" expires at ");
            case "limits" -> summary.endsWith(" are in use") && !summary.startsWith("the limit on open files");
            default -> false;
        };
        boolean isTolerated = switch (result.getCheck()) {
            case "quorum" -> summary.startsWith("the link ");
            case "disk" -> summary.contains(" hangs, ");
            case "certificates" -> summary.contains(" expires at ");
            case "memory" -> true;
            default -> false;
        };
        if (isNote) {
            result.setSeverity(Severity.SEVERITY_NOTE);
        }
        result.setTolerated(isTolerated && result.getSeverity() == Severity.SEVERITY_PROBLEM);
    }
}
