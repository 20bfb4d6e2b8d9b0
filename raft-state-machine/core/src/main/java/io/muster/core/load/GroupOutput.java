package io.muster.core.load;

import static io.muster.core.load.Measures.MARGIN;

import io.muster.core.load.Measures.OfMember;
import io.muster.core.load.Measures.OfUnit;
import java.util.Arrays;

/**
 * What an overloaded group gets done at one size. Units are those of {@link Measures}.
 *
 * @param capacity of a typical member, so one that is known to be slow counts for more than it shows
 */
record GroupOutput(double at, int size, double throughput, double capacity, int behind, double backlog) {
    static GroupOutput of(double now, Measures measures) {
        double capacity = measures.median(
                OfMember::isSaturated, member -> member.capacity() / Math.min(1, member.storedCapacity()));
        double[] rates = measures.sums(measures.owners(), OfUnit::arrivals);
        double throughput = 0;
        for (int index = 0; index < rates.length; index++) {
            OfMember member = measures.members().get(index);
            throughput += member.isMeasuredNow()
                    ? member.handled()
                    : member.keepsUp() ? rates[index] : Math.min(capacity, rates[index]);
        }
        // The new members of a frozen group get nothing to do.
        long working = measures.layout().obstacle().isEmpty()
                ? rates.length
                : Arrays.stream(measures.owners())
                        .filter(owner -> owner != Layout.NOBODY)
                        .distinct()
                        .count();
        return new GroupOutput(
                now,
                (int) working,
                throughput,
                capacity,
                rates.length - measures.count(OfMember::keepsUp),
                measures.total(OfUnit::backlog));
    }

    /** Whether members were added, have left the throughput as it was, and have relieved none without slowing the rest. */
    boolean isCappedLike(GroupOutput before) {
        double gain = Math.cbrt((double) size / before.size);
        return size > before.size
                && throughput < before.throughput * gain
                && throughput * gain * MARGIN > before.throughput
                && (behind >= before.behind || capacity * gain < before.capacity);
    }
}
