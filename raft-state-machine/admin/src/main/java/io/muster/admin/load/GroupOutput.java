package io.muster.admin.load;

import static io.muster.admin.load.Measures.MARGIN;

import io.muster.admin.load.Measures.OfMember;
import io.muster.admin.load.Measures.OfUnit;
import io.muster.core.load.Layout;
import java.util.Arrays;

/**
 * The throughput of an overloaded group at one size. Times and rates are as in {@link Measures}.
 *
 * @param capacity the capacity of a typical member; the measurement of a member that is known to be slow is scaled up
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
        // Only owners count while moves are blocked, because the new members of a frozen group get no units.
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

    /** Whether the group grew in vain: its throughput is about the same, and either no fewer members are behind or the typical member has slowed down. */
    boolean isCappedLike(GroupOutput before) {
        double gain = Math.cbrt((double) size / before.size);
        return size > before.size
                && throughput < before.throughput * gain
                && throughput * gain * MARGIN > before.throughput
                && (behind >= before.behind || capacity * gain < before.capacity);
    }
}
