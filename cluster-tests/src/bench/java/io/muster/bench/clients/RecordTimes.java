package io.muster.bench.clients;

import java.util.Arrays;
import java.util.stream.IntStream;

/** When each record of a new partition was sent and processed, in milliseconds. Thread-safe. */
final class RecordTimes {
    private static final int NOT_YET = Integer.MAX_VALUE;

    // Both by offset.
    private int[] sent = new int[1024];
    private int[] processed = new int[1024];

    private int count;
    private int highestProcessed;
    private int duplicates;

    synchronized void onSent(int millis) {
        if (count == sent.length) {
            sent = Arrays.copyOf(sent, count + count / 2);
            processed = Arrays.copyOf(processed, sent.length);
        }
        sent[count] = millis;
        processed[count++] = NOT_YET;
    }

    synchronized void onProcessed(int offset, int millis) {
        if (processed[offset] == NOT_YET) {
            processed[offset] = millis;
            highestProcessed = Math.max(highestProcessed, offset);
        } else {
            duplicates++;
        }
    }

    /** The delays of the records that were processed between two times, and the ages of those that still waited at the second. */
    synchronized int[] delays(int from, int to) {
        return IntStream.range(0, count)
                .filter(offset -> sent[offset] < to && processed[offset] >= from)
                .map(offset -> Math.min(processed[offset], to) - sent[offset])
                .toArray();
    }

    /** The records that the group has skipped. */
    synchronized long lost() {
        return IntStream.range(0, highestProcessed)
                .filter(offset -> processed[offset] == NOT_YET)
                .count();
    }

    synchronized int duplicates() {
        return duplicates;
    }
}
