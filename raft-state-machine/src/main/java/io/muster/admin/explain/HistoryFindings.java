package io.muster.admin.explain;

import io.muster.core.state.GroupConfigs;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupType;
import io.muster.core.value.HistoryEntry;
import io.muster.core.value.HistoryEntry.Ending;
import io.muster.core.value.HistoryEntry.Reason;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.Rebalance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds patterns in the last hour of a group's history. A client keeps its member id for as long as it lives (KIP-1082), so the id
 * distinguishes a client that left and came back from one that was restarted.
 *
 * @param recent oldest first
 */
record HistoryFindings(GroupType type, List<HistoryEntry> recent, long nowMillis) {
    private static final long WINDOW_MILLIS = 3_600_000;
    private static final int MANY_RESTARTS = 3;
    private static final int MANY_REBALANCES = 20;
    private static final Set<Reason> REMOVALS = EnumSet.of(Reason.LEFT, Reason.SESSION_EXPIRED);

    static List<Finding.Builder> of(GroupFacts facts, List<Rebalance> rebalances) {
        long sinceMillis = facts.nowMillis() - WINDOW_MILLIS;
        HistoryFindings history = new HistoryFindings(
                facts.type(),
                facts.inspection().history().stream()
                        .filter(entry -> entry.atMillis() >= sinceMillis)
                        .toList(),
                facts.nowMillis());
        List<Finding.Builder> found = Stream.of(
                        history.shutdown().stream(),
                        history.flapping(),
                        history.timeouts(),
                        history.notAcknowledging(),
                        history.restarting())
                .flatMap(some -> some)
                .toList();
        return found.isEmpty()
                ? frequent(rebalances.stream()
                                .filter(each -> each.getStartedAtMillis() >= sinceMillis)
                                .toList())
                        .stream()
                        .toList()
                : found;
    }

    private Stream<Finding.Builder> flapping() {
        String slow = type == GroupType.STREAMS
                ? "a stream thread takes longer than max.poll.interval.ms for one batch of records"
                : "the application takes longer than max.poll.interval.ms between two calls of poll(), or unsubscribes and subscribes again";
        return perMember(
                returnsAfter(Reason.LEFT),
                entries -> FindingKind.FLAPPING
                        .warning(Rebalances.memberName(last(entries)) + " left and came back " + howOften(entries)
                                + ". It kept its member id, so the process did not restart. Most likely " + slow + ".")
                        .setAdvice(
                                "Look for \"poll timeout has expired\" in the client's log. Lower max.poll.records, make the processing faster, or raise max.poll.interval.ms."));
    }

    private Stream<Finding.Builder> timeouts() {
        return perMember(
                returnsAfter(Reason.SESSION_EXPIRED),
                entries -> FindingKind.SESSION_TIMEOUTS
                        .warning(Rebalances.memberName(last(entries)) + " timed out and came back " + howOften(entries)
                                + ". The process lived on, but its heartbeats did not arrive.")
                        .setAdvice(
                                "Look for long garbage collections, a throttled or suspended container, or a broken network path. If such pauses are normal, raise the group config "
                                        + GroupConfigs.sessionTimeout(type) + "."));
    }

    private Stream<Finding.Builder> notAcknowledging() {
        return perMember(
                recent.stream()
                        .filter(entry -> entry.reason() == Reason.REVOCATION_TIMED_OUT)
                        .toList(),
                entries -> FindingKind.NOT_ACKNOWLEDGING
                        .warning(Rebalances.memberName(last(entries)) + " was removed " + howOften(entries)
                                + ", because it did not confirm in time that it had given up " + Phrases.unit(type)
                                + "s. The rebalance waited for it until then.")
                        .setAdvice(
                                "A client confirms from within poll(). Look for processing or a rebalance listener that blocks for longer than max.poll.interval.ms."));
    }

    /** The joins of members that had been removed for this reason. A static member's return counts as one after a leave. */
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

    /** Several clients may share a client id and a host, so joins that follow each other count as one restart. Freezes announce restarts. */
    private Stream<Finding.Builder> restarting() {
        Map<String, Set<String>> gone = new HashMap<>();
        Map<String, List<HistoryEntry>> restarts = new TreeMap<>();
        boolean frozen = false;
        for (HistoryEntry entry : recent) {
            frozen = entry.reason() == Reason.FROZEN || (frozen && entry.reason() != Reason.THAWED);
            String client = HistoryMessages.memberIn(entry.detail());
            if (REMOVALS.contains(entry.reason()) && !frozen) {
                gone.computeIfAbsent(client, unused -> new HashSet<>()).add(entry.memberId());
            } else if (entry.reason() == Reason.JOINED
                    && gone.containsKey(client)
                    && !gone.remove(client).contains(entry.memberId())) {
                restarts.computeIfAbsent(client, unused -> new ArrayList<>()).add(entry);
            }
        }
        return restarts.entrySet().stream()
                .filter(each -> each.getValue().size() >= MANY_RESTARTS)
                .limit(GroupFacts.MAX_NAMED)
                .map(
                        each -> about(
                                each.getValue(),
                                FindingKind.RESTARTING
                                        .warning(Phrases.plain(each.getKey()) + " came back under a new member id "
                                                + howOften(each.getValue())
                                                + ". The process keeps restarting, or keeps creating new clients.")
                                        .setAdvice(
                                                "See its log for why it stops. For planned restarts, set group.instance.id or use muster groups freeze.")));
    }

    /** The request stays in force until the members that were there have gone. */
    private Optional<Finding.Builder> shutdown() {
        Optional<HistoryEntry> request = Optional.empty();
        for (HistoryEntry entry : recent) {
            if (entry.reason() == Reason.MEMBER_CHANGED
                    && entry.detail().endsWith(HistoryMessages.ASKED_FOR_SHUTDOWN)) {
                request = Optional.of(entry);
            }
            if (entry.ending().kind() == Ending.Kind.EMPTY
                    || entry.ending().equals(Ending.NOT_RECORDED)
                    || entry.detail().equals(HistoryMessages.SHUTDOWN_IS_OVER)) {
                request = Optional.empty();
            }
        }
        return request.map(
                entry -> about(
                        List.of(entry),
                        FindingKind.SHUTDOWN
                                .problem(
                                        "Member " + entry.memberId() + " had a fatal error "
                                                + Phrases.ago(nowMillis - entry.atMillis())
                                                + " and asked the whole application to shut down. Every member of that time is told so until it has gone.")
                                .setAdvice(
                                        "See that instance's log for the exception. Then start the instances again; below feature level 7, only once the group is empty.")));
    }

    private static Optional<Finding.Builder> frequent(List<Rebalance> rebalances) {
        if (rebalances.size() < MANY_REBALANCES) {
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

    /** One finding for each of the members with the most entries. */
    private static Stream<Finding.Builder> perMember(
            List<HistoryEntry> entries, Function<List<HistoryEntry>, Finding.Builder> finding) {
        return entries.stream()
                .collect(Collectors.groupingBy(HistoryEntry::memberId, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(some -> -some.size()))
                .limit(GroupFacts.MAX_NAMED)
                .map(some -> about(some, finding.apply(some)));
    }

    private static Finding.Builder about(List<HistoryEntry> entries, Finding.Builder finding) {
        return finding.addMemberIds(last(entries).memberId())
                .setSinceMillis(entries.get(0).atMillis());
    }

    private String howOften(List<HistoryEntry> entries) {
        String ago = Phrases.ago(nowMillis - last(entries).atMillis());
        return entries.size() == 1
                ? ago
                : Phrases.times(entries.size()) + " in "
                        + Durations.text(nowMillis - entries.get(0).atMillis()) + ", most recently " + ago;
    }

    private static HistoryEntry last(List<HistoryEntry> entries) {
        return entries.get(entries.size() - 1);
    }
}
