package io.muster.runtime.budget;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.limit.ClientText;
import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.TenantUsage;

/** The sums over one tenant's groups. The shard's thread changes them, and any thread reads them. */
final class Tenant {
    private static final long WINDOW_MILLIS = 10_000;
    private static final int MAX_ID_LENGTH = 100;

    private final String name;

    @GuardedBy("this")
    private TenantLimit limit;

    @GuardedBy("this")
    private int groups;

    @GuardedBy("this")
    private int members;

    @GuardedBy("this")
    private long bytes;

    /** The number of the window that {@link #requests} counts. */
    @GuardedBy("this")
    private long window;

    @GuardedBy("this")
    private int requests;

    @GuardedBy("this")
    private int requestsOfLastWindow;

    @GuardedBy("this")
    private String latestGroupId = "";

    @GuardedBy("this")
    private String latestClientId = "";

    Tenant(String name) {
        this.name = name;
        this.limit = TenantLimit.unlimited(name);
    }

    String name() {
        return name;
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized TenantLimit limit() {
        return limit;
    }

    synchronized void setLimit(TenantLimit next) {
        limit = next;
    }

    /** Whether the limit allows this growth. A tenant that is above it may keep what it has. */
    synchronized boolean allows(int moreGroups, int moreMembers) {
        return (moreGroups <= 0 || groups + moreGroups <= limit.maxGroups())
                && (moreMembers <= 0 || members + moreMembers <= limit.maxMembers());
    }

    synchronized boolean isUnused() {
        return groups == 0 && limit.isUnlimited();
    }

    synchronized void add(int moreGroups, int moreMembers, long moreBytes) {
        groups += moreGroups;
        members += moreMembers;
        bytes += moreBytes;
    }

    synchronized void onGroupStarted(String groupId, String clientId) {
        latestGroupId = ClientText.truncate(groupId, MAX_ID_LENGTH);
        latestClientId = ClientText.truncate(clientId, MAX_ID_LENGTH);
    }

    synchronized void onRequests(int count, long nowMillis) {
        long current = Math.floorDiv(nowMillis, WINDOW_MILLIS);
        if (current != window) {
            requestsOfLastWindow = requestsBefore(current);
            requests = 0;
            window = current;
        }
        requests += count;
    }

    synchronized TenantUsage usage(long nowMillis) {
        double rate = requestsBefore(Math.floorDiv(nowMillis, WINDOW_MILLIS)) * 1_000.0 / WINDOW_MILLIS;
        return new TenantUsage(limit, groups, members, bytes, rate, latestGroupId, latestClientId);
    }

    /** The requests of the window before this one. */
    private synchronized int requestsBefore(long current) {
        return current == window ? requestsOfLastWindow : current == window + 1 ? requests : 0;
    }
}
