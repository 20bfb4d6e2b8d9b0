package io.muster.core.limit;

import com.google.re2j.Pattern;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A subscription by pattern (KIP-848): an RE2 expression that matches whole names. It is checked and measured in linear time, which
 * any thread can afford. Compiling and matching cost far more (ADR 17).
 */
public final class TopicPattern {
    /** The stack that a thread needs to compile and match every pattern within the limits. RE2/J recurses once for each step. */
    public static final long STACK_BYTES = 64L << 20;

    private static final int MAX_QUOTED_LENGTH = 1_000;

    private final String text;
    private final Optional<RefusalReason> error;
    private final PatternScan.Result scanned;

    private TopicPattern(String text, Optional<RefusalReason> error, PatternScan.Result scanned) {
        this.text = text;
        this.error = error;
        this.scanned = scanned;
    }

    /** Takes any text; see {@link #refusal}. */
    public static TopicPattern of(String text) {
        try {
            return new TopicPattern(text, Optional.empty(), PatternScan.of(text));
        } catch (PatternReader.Rejection rejection) {
            return new TopicPattern(text, Optional.of(rejection.reason()), new PatternScan.Result(0, ""));
        }
    }

    public String text() {
        return text;
    }

    /** The message for the client if the pattern is invalid or past a limit. */
    public Optional<RefusalReason> refusal() {
        return refusal("SubscribedTopicRegex");
    }

    /** @param field the name of the request's field that holds the pattern */
    public Optional<RefusalReason> refusal(String field) {
        return error.map(why -> why.cause().withMessage(field + " `" + quoted() + "` " + why.message()));
    }

    /** The text, cut to a length that suits a message. */
    public String quoted() {
        return ClientText.abbreviate(text, MAX_QUOTED_LENGTH);
    }

    /** At least the number of instructions that it compiles to. Matching takes at most this many steps for each character. */
    public int size() {
        return scanned.size();
    }

    /**
     * Compiles the pattern, in time that is quadratic in its length. Both this and the result need a thread with {@link #STACK_BYTES}.
     *
     * @throws IllegalStateException if the pattern has a {@link #refusal}
     */
    public Predicate<String> compile() {
        if (error.isPresent()) {
            throw new IllegalStateException(refusal().orElseThrow().message());
        }
        return Pattern.compile(scanned.withoutCaptures())::matches;
    }
}
