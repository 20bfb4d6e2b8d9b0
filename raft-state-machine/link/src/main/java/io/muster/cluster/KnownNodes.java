package io.muster.cluster;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The newest directory of nodes that this process has received. Thread-safe. */
public final class KnownNodes {
    private final Supplier<String> ownIncarnation;
    private final Consumer<NodeDirectory> save;
    private final Set<Consumer<NodeDirectory>> followers = new CopyOnWriteArraySet<>();
    private volatile NodeDirectory current;

    /**
     * @param ownIncarnation of the cluster that this process belongs to; gives an empty text while it belongs to none
     * @param save gets each newer directory before anybody else sees it
     */
    public KnownNodes(NodeDirectory first, Supplier<String> ownIncarnation, Consumer<NodeDirectory> save) {
        this.current = first;
        this.ownIncarnation = ownIncarnation;
        this.save = save;
    }

    /** Keeps directories in memory only. */
    public static KnownNodes of(NodeDirectory first) {
        return new KnownNodes(first, () -> "", unsaved -> {});
    }

    public NodeDirectory current() {
        return current;
    }

    /** The incarnation that this process belongs to, or is joining; empty if it knows none. */
    public String incarnation() {
        String own = ownIncarnation.get();
        return own.isEmpty() ? current.incarnation() : own;
    }

    /** Adopts a committed directory if it is newer, and of this cluster or of one that was recovered from it. */
    public void offer(NodeDirectory offered) {
        if (offered.version() > current.version()) {
            adopt(offered, incarnation());
        }
    }

    private synchronized void adopt(NodeDirectory offered, String incarnation) {
        if (offered.version() > current.version()
                && (incarnation.isEmpty() || offered.incarnations().contains(incarnation))) {
            save.accept(offered);
            current = offered;
            followers.forEach(follower -> follower.accept(offered));
        }
    }

    /** Reports the current directory at once, and each later one in order. The follower must not block. */
    public synchronized void follow(Consumer<NodeDirectory> follower) {
        followers.add(follower);
        follower.accept(current);
    }

    /** Takes no lock, so a report may still be on its way. */
    public void unfollow(Consumer<NodeDirectory> follower) {
        followers.remove(follower);
    }
}
