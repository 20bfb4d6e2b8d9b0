package io.muster.core.streams.topology;

import io.muster.core.group.EpochRecords;
import io.muster.core.limit.ClientText;
import io.muster.core.message.StreamsCommand.InternalTopicsReported;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.TopicCreation;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.Backoff;
import io.muster.core.value.TimerKey;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology.InternalTopic;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Requests the creation of missing internal topics: one request in flight per group, with back-off between attempts. */
public final class InternalTopics {
    /** How long a gateway may take to report, in milliseconds. */
    private static final long REPORT_TIMEOUT_MILLIS = 30_000;

    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);
    /** Every heartbeat's status repeats the failures, so only so much is kept of a report. */
    private static final int MAX_FAILURES = 200;

    private static final int MAX_FAILURE_LENGTH = 1_000;
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.INTERNAL_TOPICS, "");

    private InternalTopics() {}

    /** The topics that the gateway of the member's heartbeat should create now. */
    public static List<InternalTopic> request(GroupDraft draft, TopologyReadiness readiness, StreamsMember member) {
        ConfiguredTopology configured = readiness.reportedTo(draft, member);
        TopicCreation creation = creation(draft);
        if (creation.inFlight()) {
            return List.of();
        }
        if (configured.missing().isEmpty()) {
            if (readiness.current().isReady() && !creation.equals(TopicCreation.IDLE)) {
                remember(draft, TopicCreation.IDLE);
            }
            return List.of();
        }
        if (draft.clock().isBefore(creation.notBeforeMillis())) {
            return List.of();
        }
        int tries = creation.tries() + 1;
        remember(
                draft,
                new TopicCreation(true, creation.failures(), creation.denied(), tries, creation.notBeforeMillis()));
        draft.arm(TIMER, REPORT_TIMEOUT_MILLIS, tries);
        return List.copyOf(configured.missing().values());
    }

    /** Must come before the group's basis forgets them. */
    public static void noteDeletedChangelogs(GroupDraft draft) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (EpochRecords.nextBasis(draft, group.topologies().requiredTopics()).isEmpty()) {
            return;
        }
        List<String> deleted = group.topology().stream()
                .flatMap(topology -> topology.subtopologies().stream())
                .flatMap(subtopology -> subtopology.changelogs().stream())
                .filter(draft.group().topicBasis()::containsKey)
                .filter(KnownTopics.of(draft)::isAbsent)
                .distinct()
                .toList();
        if (!deleted.isEmpty()) {
            draft.history(Reason.CHANGELOG_DELETED, "", HistoryMessages.abbreviated(deleted));
        }
    }

    /** Takes the outcome of a request. */
    public static void onReport(GroupDraft draft, InternalTopicsReported report) {
        TreeMap<String, String> kept = new TreeMap<>();
        report.failures().entrySet().stream()
                .limit(MAX_FAILURES)
                .forEach(failure ->
                        kept.put(failure.getKey(), ClientText.truncate(failure.getValue(), MAX_FAILURE_LENGTH)));
        draft.cancel(TIMER);
        backOff(draft, kept, report.denied().stream().limit(MAX_FAILURES).toList());
    }

    /** Abandons a request that timed out. */
    public static void onTimeout(GroupDraft draft, int tries) {
        if (creation(draft).inFlight() && creation(draft).tries() == tries) {
            backOff(draft, creation(draft).failures(), creation(draft).denied());
        }
    }

    /** Why the last request did not create these topics, as Kafka's message; empty if it did not fail. */
    public static String failures(LeaderMemory memory, ConfiguredTopology configured) {
        TopicCreation creation = memory.streams().creation();
        List<String> denied = creation.denied().stream()
                .filter(configured.missing()::containsKey)
                .toList();
        String failed = creation.failures().entrySet().stream()
                .filter(failure -> configured.missing().containsKey(failure.getKey()))
                .map(failure -> failure.getKey() + " (" + failure.getValue() + ")")
                .collect(Collectors.joining(", "));
        return (denied.isEmpty() ? "" : "; " + InternalTopicsReported.describeDenied(denied))
                + (failed.isEmpty() ? "" : "; Creation failed: " + failed + ".");
    }

    private static void backOff(GroupDraft draft, SortedMap<String, String> failures, List<String> denied) {
        int tries = creation(draft).tries();
        long wait = BACKOFF.delayMillis(tries);
        remember(
                draft,
                new TopicCreation(false, failures, denied, tries, draft.clock().nowMillis() + wait));
    }

    private static TopicCreation creation(GroupDraft draft) {
        return draft.memory().streams().creation();
    }

    private static void remember(GroupDraft draft, TopicCreation next) {
        draft.remember(draft.memory().withStreams(draft.memory().streams().withCreation(next)));
    }
}
