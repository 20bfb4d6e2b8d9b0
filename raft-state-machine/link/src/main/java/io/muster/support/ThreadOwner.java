package io.muster.support;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets an object that is confined to one thread check that: {@code assert owner.isCurrent()}. The first thread that asks becomes the
 * owner. So another thread may construct the object, and a test on virtual time owns all that it drives.
 */
public final class ThreadOwner {
    private final AtomicReference<Thread> owner = new AtomicReference<>();

    public boolean isCurrent() {
        Thread current = Thread.currentThread();
        return current.equals(owner.get()) || owner.compareAndSet(null, current);
    }
}
