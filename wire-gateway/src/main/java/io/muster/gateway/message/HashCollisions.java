package io.muster.gateway.message;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalReason;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * Predicts the work of filling a list that Kafka's generated classes index by name. Such a list is a hash table that probes linearly. When
 * it grows, it removes each element and seats the rest of that element's run again, so names that collide take cubic time: minutes for
 * 10,000. This class seats the hash codes in tables of the same sizes, and gives up once the work is over the limit.
 */
public final class HashCollisions {
    /** The work for a run of as many elements as the limit allows, such as the partition numbers of one topic. */
    static final long MAX_STEPS = (long) ClientLimit.KEYED_ELEMENTS.max() * ClientLimit.KEYED_ELEMENTS.max();

    /** A probe divides, and an answer is decoded and then built again. */
    private static final int STEPS_PER_SIZED_PROBE = 4;

    private HashCollisions() {}

    /** The refusal, if a list of these generated elements would take too long to fill. */
    public static Optional<RefusalReason> refusal(Stream<?> elements) {
        return refusal(steps(elements.mapToInt(Object::hashCode).toArray()));
    }

    /** Like {@link #refusal(Stream)}, for a list that is created with {@link #roomFor} all elements. That takes quadratic time at worst. */
    public static Optional<RefusalReason> refusalIfSized(Stream<?> elements) {
        int[] hashes = elements.mapToInt(Object::hashCode).toArray();
        boolean[] taken = new boolean[2 * roomFor(hashes.length) + 1];
        long steps = 0;
        for (int i = 0; i < hashes.length && steps <= MAX_STEPS; i++) {
            int slot = (hashes[i] & Integer.MAX_VALUE) % taken.length;
            for (; taken[slot]; steps += STEPS_PER_SIZED_PROBE) {
                slot = slot + 1 == taken.length ? 0 : slot + 1;
            }
            taken[slot] = true;
        }
        return refusal(steps);
    }

    /** The size to create a list with, so that it never grows. One of the exact size grows for its last element. */
    public static int roomFor(int elements) {
        return elements + 1;
    }

    static Optional<RefusalReason> refusal(long steps) {
        return ClientLimit.KEYED_ELEMENTS.check((long) Math.ceil(Math.sqrt((double) steps)));
    }

    /** The most work in any table. A list starts empty, with room for all elements, or with the most that Kafka's readers reserve. */
    static long steps(int[] hashes) {
        long max = 0;
        for (int expected :
                new int[] {2, hashes.length, Math.min(hashes.length, MessageUtil.MAX_PREALLOCATED_ARRAY_CAPACITY)}) {
            int slots = expected;
            do {
                slots = 2 * slots + 1;
                max = Math.max(max, steps(hashes, slots));
            } while (slots / 2 <= hashes.length && max <= MAX_STEPS);
        }
        return max;
    }

    /** Each element is seated again once for each element of its run. A table is at most half full. */
    private static long steps(int[] hashes, int slots) {
        int[] probes = new int[slots];
        long atLeast = 0;
        for (int i = 0; i < Math.min(hashes.length, slots / 2); i++) {
            int slot = (hashes[i] & Integer.MAX_VALUE) % slots;
            int tried = 1;
            for (; probes[slot] != 0; tried++) {
                slot = slot + 1 == slots ? 0 : slot + 1;
            }
            probes[slot] = tried;
            atLeast += (long) tried * tried;
            if (atLeast > MAX_STEPS) {
                return atLeast;
            }
        }
        return stepsOfRuns(probes);
    }

    /** A run that wraps around counts as two, which understates its work by a small factor. */
    private static long stepsOfRuns(int[] probes) {
        long steps = 0;
        long runLength = 0;
        long runProbes = 0;
        for (int tried : probes) {
            steps += tried == 0 ? runLength * runProbes : 0;
            runLength = tried == 0 ? 0 : runLength + 1;
            runProbes = tried == 0 ? 0 : runProbes + tried;
        }
        return steps + runLength * runProbes;
    }
}
