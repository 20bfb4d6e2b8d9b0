package io.muster.cluster.simulation.machine;

import java.util.HashMap;
import java.util.Map;

/** Carries messages between the nodes: late, in no order, or not at all while a link is cut. */
public final class Network {
    private final VirtualTime time;
    private final Links links;
    private final Map<Integer, Long> cutUntil = new HashMap<>();
    private final Map<Integer, Long> refusedUntil = new HashMap<>();

    public Network(VirtualTime time, Links links) {
        this.links = links;
        this.time = time;
    }

    public void send(int from, int to, Runnable delivery) {
        if (isCut(from, to) || time.chance(1)) {
            return;
        }
        long delay = time.chance(3) ? time.pick(400) : 1 + time.pick(4);
        time.after(delay, () -> {
            if (!isCut(from, to)) {
                delivery.run();
            }
        });
    }

    /** Cuts a link in one direction. */
    public void cut(int from, int to, long millis) {
        cutUntil.merge(link(from, to), time.now() + millis, Math::max);
    }

    /** Cuts a link in one direction as a firewall does that rejects connections. */
    public void refuse(int from, int to, long millis) {
        cut(from, to, millis);
        refusedUntil.merge(link(from, to), time.now() + millis, Math::max);
    }

    public boolean isRefused(int from, int to) {
        return isCut(from, to) && refusedUntil.getOrDefault(link(from, to), 0L) > time.now();
    }

    public boolean isCut(int from, int to) {
        return links.isCut(Links.node(from), Links.node(to))
                || (!time.isCalm() && cutUntil.getOrDefault(link(from, to), 0L) > time.now());
    }

    private static int link(int from, int to) {
        return from * 10 + to;
    }
}
