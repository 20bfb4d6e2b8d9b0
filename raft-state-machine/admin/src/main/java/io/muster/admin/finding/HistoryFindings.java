package io.muster.admin.finding;

import io.muster.admin.facts.FindingKind;
import io.muster.admin.facts.GroupFacts;
import io.muster.admin.facts.KnownMembers;
import io.muster.admin.facts.Phrases;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Ending;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.Rebalance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds patterns in the last day of a group's history. A client keeps its member id for as long as it lives (KIP-1082), so the id
 * distinguishes a client that left and came back from one that was restarted.
 *
 * @param recent the last day's history, oldest entry first
 */
public record HistoryFindings(GroupFacts facts, KnownMembers members, List<HistoryEntry> recent) {
    private static final int MANY_REBALANCES = 20;

    public static List<Finding.Builder> of(GroupFacts facts, KnownMembers members, List<Rebalance> rebalances) {
        HistoryFindings history = new HistoryFindings(
                facts,
                members,
                facts.inspection().history().stream()
                        .filter(entry -> entry.atMillis() >= facts.nowMillis() - Episode.DAY_MILLIS)
                        .toList());
        boolean mayBeClassic = facts.isAdopted()
                || facts.members().stream().anyMatch(member -> member.member().isClassic());
        List<Finding.Builder> removed = history.notAcknowledging().toList();
        List<Finding.Builder> found = Stream.of(
                        history.shutdown().stream(),
                        history.flapping(),
                        history.pollTimeouts(),
                        history.timeouts(),
                        removed.stream(),
                        Restarts.findings(
                                history.recent(),
                                mayBeClassic,
                                id -> facts.typed().find(id).isPresent(),
                                facts.nowMillis()),
                        DisconnectFindings.ofRemoved(facts, members, history.recent()).stream())
                .flatMap(some -> some)
                .collect(Collectors.toCollection(ArrayList::new));
        if (found.stream().allMatch(finding -> finding.getSeverity() == Finding.Severity.SEVERITY_INFO)) {
            frequent(
                            rebalances.stream()
                                    .filter(each ->
                                            each.getStartedAtMillis() >= facts.nowMillis() - Episode.HOUR_MILLIS)
                                    .filter(each -> !each.getReason().equals(Reason.LOAD_MOVED.name())
                                            && !each.getReason().equals(Reason.REPAIRING.name()))
                                    .toList(),
                            history.newMembers())
                    .ifPresent(found::add);
        }
        new HoldUpFindings(facts, members)
                .except(removed.stream().map(finding -> finding.getMemberIds(0)).collect(Collectors.toSet()))
                .forEach(found::add);
        return found;
    }

    private Stream<Finding.Builder> flapping() {
        return per(HistoryEntry::memberId, returnsAfter(Reason.LEFT))
                .map(returns -> FlappingCauses.finding(facts, members.name(returns.memberId()), returns));
    }

    private Stream<Finding.Builder> timeouts() {
        return per(HistoryEntry::memberId, returnsAfter(Reason.SESSION_EXPIRED))
                .map(returns -> returns.finding(
                                FindingKind.SESSION_TIMEOUTS,
                                members.name(returns.memberId()) + " timed out and came back " + returns.howOften()
                                        + ". The process lived on, but its heartbeats did not arrive.")
                        .setAdvice(
                                "Look for long garbage collections, a throttled or suspended container, or a broken network path. If such pauses are normal, raise the group config "
                                        + timeoutOf(returns) + "."));
    }

    /** Returns the name of the config whose timeout expired before the member's last return. */
    private String timeoutOf(Episode returns) {
        boolean disconnected = recent.stream()
                .filter(entry -> entry.memberId().equals(returns.memberId())
                        && entry.sequence() < returns.last().sequence())
                .reduce((earlier, later) -> later)
                .filter(HistoryMessages::isOfDisconnect)
                .isPresent();
        return disconnected ? GroupConfigs.disconnectGrace(facts.type()) : GroupConfigs.sessionTimeout(facts.type());
    }

    private Stream<Finding.Builder> notAcknowledging() {
        return per(
                        HistoryEntry::memberId,
                        recent.stream()
                                .filter(entry -> entry.reason() == Reason.REVOCATION_TIMED_OUT)
                                .toList())
                .map(
                        removals -> removals.finding(
                                        FindingKind.NOT_ACKNOWLEDGING,
                                        members.name(removals.memberId()) + " was removed " + removals.howOften()
                                                + ", because it did not confirm in time that it had given up "
                                                + facts.units()
                                                + ". The rebalance waited for it until then.")
                                .setAdvice(
                                        "A client confirms from within poll(). Look for processing or a rebalance listener that blocks for longer than max.poll.interval.ms."));
    }

    /** Returns the joins of members that had been removed for this reason. A static member's return counts as a join after a leave. */
    private List<HistoryEntry> returnsAfter(Reason removal) {
        Map<String, Reason> previous = new HashMap<>();
        List<HistoryEntry> returns = new ArrayList<>();
        for (HistoryEntry entry : recent) {
            Reason before = previous.put(entry.memberId(), entry.reason());
            if ((entry.reason() == Reason.JOINED && before == removal)
                    || (entry.reason() == Reason.RETURNED && removal == Reason.LEFT)) {
                returns.add(entry);
            }
        }
        return returns;
    }

    /** Finds repeated poll timeouts. They are grouped by client, because a classic member comes back under a new member id. */
    private Stream<Finding.Builder> pollTimeouts() {
        return per(
                        entry -> entry.facts().who().text(),
                        recent.stream()
                                .filter(entry -> entry.is(HistoryDetail.Kind.POLL_TIMEOUT_OVER))
                                .toList())
                .map(FlappingCauses::ofPollTimeouts);
    }

    /** Reports a request to shut the application down, which stays in force until the members that were present then have gone. */
    private Optional<Finding.Builder> shutdown() {
        Optional<HistoryEntry> request = Optional.empty();
        for (HistoryEntry entry : recent) {
            if (entry.is(HistoryDetail.Kind.SHUTDOWN_REQUESTED)) {
                request = Optional.of(entry);
            }
            if (entry.ending().kind() == Ending.Kind.EMPTY
                    || entry.ending().equals(Ending.NOT_RECORDED)
                    || entry.is(HistoryDetail.Kind.SHUTDOWN_OVER)) {
                request = Optional.empty();
            }
        }
        return request.map(entry -> FindingKind.SHUTDOWN
                .problem(
                        members.name(entry.memberId()) + " had a fatal error "
                                + Phrases.ago(facts.nowMillis() - entry.atMillis())
                                + " and asked the whole application to shut down. Every member of that time is told so until it has gone.")
                .setAdvice("See that instance's log for the exception. Then start the instances again.")
                .addMemberIds(entry.memberId())
                .setSinceMillis(entry.atMillis()));
    }

    private long newMembers() {
        return recent.stream()
                .filter(entry ->
                        entry.reason() == Reason.JOINED && entry.atMillis() >= facts.nowMillis() - Episode.HOUR_MILLIS)
                .filter(entry -> facts.typed().find(entry.memberId()).isPresent())
                .map(HistoryEntry::memberId)
                .distinct()
                .count();
    }

    /** Warns of frequent rebalances. The two rebalances of each member's rolling restart, and the first join and last leave of a job's run, do not count. */
    private static Optional<Finding.Builder> frequent(List<Rebalance> rebalances, long newMembers) {
        long rests = IntStream.range(1, rebalances.size())
                .filter(i -> rebalances.get(i - 1).getOutcome() == Rebalance.Outcome.OUTCOME_EMPTY
                        && rebalances.get(i).getStartedAtMillis()
                                        - rebalances.get(i - 1).getStartedAtMillis()
                                >= Restarts.MIN_REST_MILLIS)
                .count();
        if (rebalances.size() - 2 * (rests + Math.max(0, newMembers - 1)) < MANY_REBALANCES) {
            return Optional.empty();
        }
        Map<String, Long> byReason = rebalances.stream()
                .collect(Collectors.groupingBy(Rebalance::getReason, TreeMap::new, Collectors.counting()));
        String reasons = byReason.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(each -> each.getKey().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + each.getValue())
                .collect(Collectors.joining(", "));
        return Optional.of(FindingKind.FREQUENT_REBALANCES
                .warning("The group rebalanced at least " + Phrases.times(rebalances.size()) + " in the last hour ("
                        + reasons + ").")
                .setAdvice(
                        "muster groups history shows who caused each. Look for an autoscaler that swings, or for short-lived jobs that share this group id.")
                .setSinceMillis(rebalances.get(0).getStartedAtMillis()));
    }

    private Stream<Episode> per(Function<HistoryEntry, String> client, List<HistoryEntry> entries) {
        return Episode.worst(
                entries.stream()
                        .collect(Collectors.groupingBy(client, TreeMap::new, Collectors.toList()))
                        .values(),
                1,
                facts.nowMillis());
    }
}
