package io.muster.core.assignor.partition;

import java.util.TreeSet;

/** Members with equal subscriptions, the least loaded first. Peers with less loaded members come first. */
final class SubscriberClass implements Comparable<SubscriberClass> {
    private final TreeSet<ConsumerSlot> members = new TreeSet<>(ConsumerSlot.BY_LOAD);
    private ConsumerSlot least;

    SubscriberClass(ConsumerSlot first) {
        this.least = first;
        members.add(first);
    }

    /** The least loaded of them. */
    ConsumerSlot least() {
        return least;
    }

    int size() {
        return members.size();
    }

    void add(ConsumerSlot consumer) {
        members.add(consumer);
        least = members.first();
    }

    /** Changes the load of a member. */
    void change(ConsumerSlot consumer, Runnable change) {
        members.remove(consumer);
        change.run();
        add(consumer);
    }

    @Override
    public int compareTo(SubscriberClass other) {
        return ConsumerSlot.BY_LOAD.compare(least, other.least);
    }
}
