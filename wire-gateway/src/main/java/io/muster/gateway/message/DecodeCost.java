package io.muster.gateway.message;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalReason;
import java.util.Optional;

/** What it would cost to decode a message, as {@link MessageLayout} adds it up. */
final class DecodeCost {
    private final boolean checksKeys;
    private long elements;
    private long keySteps;
    private long objectBytes;

    DecodeCost(boolean checksKeys) {
        this.checksKeys = checksKeys;
    }

    /** The refusal, if there are too many elements in all lists together. */
    Optional<RefusalReason> tooManyElements() {
        return ClientLimit.REQUEST_ELEMENTS.check(elements);
    }

    /** The refusal, if the keyed lists together take too long to fill. */
    Optional<RefusalReason> tooManyKeys() {
        return HashCollisions.refusal(keySteps);
    }

    /** An estimate of the heap that the decoded objects take, without the contents of strings and byte arrays. */
    long objectBytes() {
        return objectBytes;
    }

    /** Whether there is no need to read on. */
    boolean hasTooManyElements() {
        return elements > ClientLimit.REQUEST_ELEMENTS.max();
    }

    /** Whether the keys of further lists matter, and the lists so far are safe to decode. */
    boolean wantsKeys() {
        return checksKeys && keySteps <= HashCollisions.MAX_STEPS && !hasTooManyElements();
    }

    void addElements(int count) {
        elements += count;
    }

    void addKeys(int[] hashes) {
        keySteps += HashCollisions.steps(hashes);
    }

    void addObjects(long bytes) {
        objectBytes += bytes;
    }
}
