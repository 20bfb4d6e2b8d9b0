package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

/**
 * The state of the look-up of a group's patterns.
 *
 * @param askedAtMillis when a gateway was last asked; {@link LeaderMemory#NEVER} if none was
 * @param answered false only while the answer to that request is awaited
 */
public record PatternRequest(long askedAtMillis, boolean answered) {
    public static final PatternRequest NONE = new PatternRequest(NEVER, true);
}
