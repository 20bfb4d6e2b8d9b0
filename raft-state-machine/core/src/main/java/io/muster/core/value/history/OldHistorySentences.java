package io.muster.core.value.history;

import io.muster.core.value.history.HistoryDetail.Held;
import io.muster.core.value.history.HistoryDetail.Kind;
import io.muster.core.value.history.HistoryDetail.Who;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.ClientInfo;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the sentences that were stored below feature level 9. No other class may parse a history entry's text. */
final class OldHistorySentences {
    /** A client id may hold anything, so it ends at the last host. */
    private static final Pattern CLIENT = pattern("(?:instance (.*?), )?client (.{0,200}) at (/\\S*)(?:: (.*))?");

    private static final Pattern CLIENT_AT_NAME =
            pattern("(?:instance (.*?), )?client (.{0,200}?) at (\\S*)(?:: (.*))?");
    private static final Pattern INSTANCE = pattern("instance (.*): (held the rebalance up .*)");
    private static final Pattern OTHERS = pattern("(?:(.*), )?with ([0-9]{1,9}) more");
    private static final Pattern HELD = pattern("held the rebalance up for ([0-9]{1,15}) ms with ([^;]*)(?:; (.*))?");
    private static final Pattern TIMEOUT = pattern("(.*) within ([0-9]{1,10}) ms");
    private static final Pattern GRACE =
            pattern("its connection closed, and no heartbeat came within the grace time of (.+)");
    private static final Map<String, Kind> FIXED = Map.of(
            "founds the group", Kind.FOUNDED_GROUP,
            "the group was empty", Kind.JOINED_EMPTY_GROUP,
            "did not come back within the session timeout", Kind.STAYED_AWAY,
            "asked for a shutdown of the whole application", Kind.SHUTDOWN_REQUESTED,
            "all members that were asked to shut down are gone", Kind.SHUTDOWN_OVER);

    private OldHistorySentences() {}

    /** Whatever it does not recognize stays text. */
    static HistoryDetail read(Reason reason, String sentence) {
        if (reason == Reason.MEMBER_CHANGED) {
            return match(INSTANCE, sentence)
                    .map(found -> withHoldUp(reason, part(found, 2)).with(new Who(part(found, 1), Optional.empty())))
                    .orElseGet(() -> withHoldUp(reason, sentence));
        }
        if (!reason.isJoinOrRemoval()) {
            return HistoryDetail.of(sentence);
        }
        return match(CLIENT, sentence)
                .or(() -> match(CLIENT_AT_NAME, sentence))
                .map(found -> withOthers(reason, part(found, 4))
                        .with(new Who(part(found, 1), Optional.of(new ClientInfo(part(found, 2), part(found, 3))))))
                .orElseGet(() -> withOthers(reason, sentence));
    }

    private static HistoryDetail withOthers(Reason reason, String text) {
        return match(OTHERS, text)
                .map(found -> withHoldUp(reason, part(found, 1)).withOthers(Integer.parseInt(part(found, 2))))
                .orElseGet(() -> withHoldUp(reason, text));
    }

    private static HistoryDetail withHoldUp(Reason reason, String text) {
        return match(HELD, text)
                .map(found ->
                        event(reason, part(found, 3)).with(new Held(Long.parseLong(part(found, 1)), part(found, 2))))
                .orElseGet(() -> event(reason, text));
    }

    private static HistoryDetail event(Reason reason, String text) {
        Kind fixed = FIXED.get(text);
        if (fixed != null) {
            return HistoryDetail.of(fixed);
        }
        Optional<HistoryDetail> timed = reason == Reason.REVOCATION_TIMED_OUT
                ? match(TIMEOUT, text)
                        .map(found -> HistoryDetail.of(
                                Kind.REBALANCE_TIMEOUT_OVER, Long.parseLong(part(found, 2)), part(found, 1)))
                : match(GRACE, text).map(found -> HistoryDetail.of(Kind.GRACE_TIME_OVER, 0, part(found, 1)));
        return timed.orElseGet(() -> HistoryDetail.of(text));
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL);
    }

    private static Optional<Matcher> match(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches);
    }

    private static String part(Matcher found, int group) {
        return Objects.requireNonNullElse(found.group(group), "");
    }
}
