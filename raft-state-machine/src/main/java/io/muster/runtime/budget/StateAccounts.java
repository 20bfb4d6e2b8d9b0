package io.muster.runtime.budget;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * What each group of one leadership is charged, and whether it may grow (ADR 18). A group that has left memory stays charged, because
 * any request loads it again. All sizes are bytes. Confined to the shard's thread.
 */
public final class StateAccounts {
    /** A group that shrinks keeps its room for between one and two such periods, so that members that restart find it. */
    public static final long HOLD_MILLIS = 300_000;

    /** What any group that exists may take from the reserve: a few usual members. */
    private static final long MIN_OVERDRAFT = 16 * 1024;

    /** Above every budget. */
    private static final long UNKNOWN = Long.MAX_VALUE / 2;

    private final ShardMemory limits;
    private final Map<String, Account> accounts = new HashMap<>();

    /** The accounts that are charged above their weight, in the order in which their periods end. */
    private final Set<Account> holding = new LinkedHashSet<>();

    /** The stored groups that this leadership has not loaded yet; complete only once {@link #scanned}. */
    private Set<String> unread = new HashSet<>();

    private boolean scanned;
    private long used;

    /** The shard's total when this node last knew it. Other leaders may have added to it since. */
    private long lastTotal;

    /** What this node has granted since then, over all its leaderships, without knowing the total. */
    private long grantedWhileLoading;

    /** Why a group may not grow, if it may not. */
    enum Verdict {
        FITS,
        /** It exceeds a budget, but the group exists and asks for little. */
        FITS_RESERVE,
        GROUP_FULL,
        SHARD_FULL,
        /** The shard's total is not known yet. */
        LOADING;

        boolean fits() {
            return this == FITS || this == FITS_RESERVE;
        }
    }

    /** Invariant: {@code weight <= peak <= charge} while it is holding; otherwise {@code weight == charge}. */
    private static final class Account {
        long weight;
        long charge;

        /** The highest weight of the current period. */
        long peak;

        long periodEndsMillis;

        /** How much of the charge it has drawn from the reserve. */
        long drawn;
    }

    StateAccounts(ShardMemory limits) {
        this.limits = limits;
        this.lastTotal = limits.isUnlimited() ? 0 : UNKNOWN;
    }

    /** The accounts of this node's next leadership. They inherit what it knows of the total, so a new term is no new allowance. */
    StateAccounts next() {
        StateAccounts next = new StateAccounts(limits);
        next.lastTotal = isComplete() ? used : lastTotal;
        next.grantedWhileLoading = isComplete() ? 0 : grantedWhileLoading;
        return next;
    }

    /** Whether new state may have to wait for all groups to load, unless the store is weighed. */
    boolean needsWeighing() {
        return !isComplete()
                && (grantedWhileLoading > allowanceWhileLoading() / 2
                        || lastTotal + allowanceWhileLoading() > limits.shardBytes());
    }

    /** A weighing of the store begins; returns what takes its result. */
    LongConsumer beginWeighing() {
        long grantedBefore = grantedWhileLoading;
        return total -> {
            lastTotal = total;
            grantedWhileLoading -= grantedBefore;
        };
    }

    long used() {
        return used;
    }

    /** Takes the ids of all stored groups. */
    void scanned(Collection<String> groupIds) {
        groupIds.stream().filter(id -> !accounts.containsKey(id)).forEach(unread::add);
        scanned = true;
    }

    /** Notes an attempt to load the group. One that cannot be loaded takes no heap. */
    void visited(String groupId) {
        if (unread.remove(groupId) && unread.isEmpty()) {
            unread = new HashSet<>(); // frees the table
        }
    }

    /** Whether it is certain that nothing is charged for the group. */
    boolean isUnknown(String groupId) {
        return scanned && !unread.contains(groupId) && !accounts.containsKey(groupId);
    }

    private boolean isComplete() {
        return scanned && unread.isEmpty();
    }

    /** @param exists whether the group exists already, which lets it draw on the reserve */
    Verdict check(String groupId, long weight, boolean exists) {
        Account account = accounts.get(groupId);
        long growth = weight - (account == null ? 0 : account.charge);
        if (growth <= 0) {
            return Verdict.FITS;
        }
        if (exists && account != null && mayDraw(account, growth)) {
            Verdict verdict = checkShard(growth, limits.shardBytes() + reserve());
            return verdict.fits() && !check(weight, growth).fits() ? Verdict.FITS_RESERVE : verdict;
        }
        return check(weight, growth);
    }

    private Verdict check(long weight, long growth) {
        return weight > limits.groupBytes() ? Verdict.GROUP_FULL : checkShard(growth, limits.shardBytes());
    }

    private Verdict checkShard(long growth, long maxTotal) {
        if (used + growth > maxTotal) {
            return Verdict.SHARD_FULL;
        }
        long granted = grantedWhileLoading + growth;
        return isComplete() || (granted <= allowanceWhileLoading() && lastTotal + granted <= maxTotal)
                ? Verdict.FITS
                : Verdict.LOADING;
    }

    private long allowanceWhileLoading() {
        return limits.shardBytes() / 16;
    }

    private long reserve() {
        return limits.shardBytes() / 8;
    }

    private static boolean mayDraw(Account account, long growth) {
        return account.drawn + growth <= Math.max(MIN_OVERDRAFT, (account.charge - account.drawn) / 16);
    }

    /** Notes a decision that is carried out, before its weight is {@linkplain #set set}. */
    void grant(String groupId, long weight, Verdict verdict) {
        Account account = accounts.get(groupId);
        long growth = weight - (account == null ? 0 : account.charge);
        if (growth <= 0) {
            return;
        }
        grantedWhileLoading += isComplete() ? 0 : growth;
        if (account != null && verdict.fits()) {
            account.drawn = verdict == Verdict.FITS ? 0 : account.drawn + growth;
        }
    }

    void set(String groupId, long weight, long nowMillis) {
        Account account = accounts.computeIfAbsent(groupId, id -> new Account());
        account.weight = weight;
        account.peak = Math.max(account.peak, weight);
        charge(account, Math.max(account.charge, weight));
        hold(account, nowMillis);
    }

    /** A group that is deleted gives up its room at once. */
    void close(String groupId) {
        Account account = accounts.remove(groupId);
        if (account != null) {
            holding.remove(account);
            charge(account, 0);
        }
    }

    /** Frees the room that has not been needed for a whole period. */
    void expire(long nowMillis) {
        while (!holding.isEmpty()) {
            Iterator<Account> first = holding.iterator();
            Account account = first.next();
            if (account.periodEndsMillis > nowMillis) {
                return;
            }
            first.remove();
            charge(account, account.peak);
            hold(account, nowMillis);
        }
    }

    private void hold(Account account, long nowMillis) {
        if (account.weight < account.charge && holding.add(account)) {
            account.peak = account.weight;
            account.periodEndsMillis = nowMillis + HOLD_MILLIS;
        }
    }

    private void charge(Account account, long charge) {
        used += charge - account.charge;
        account.drawn = Math.max(0, account.drawn - Math.max(0, account.charge - charge));
        account.charge = charge;
    }
}
