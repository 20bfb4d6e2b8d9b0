package io.muster.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What each group of one leadership is charged, and whether it may grow (ADR 18). A group that has left memory stays charged, because
 * any request loads it again. All sizes are bytes. Confined to the shard's thread.
 */
final class StateAccounts {
    /** A group that shrinks keeps its room for between one and two such periods, so that members that restart find it. */
    static final long HOLD_MILLIS = 300_000;

    /** What any group that exists may take from the reserve: a few usual members. */
    private static final long MIN_OVERDRAFT = 16 * 1024;

    private final ShardMemory limits;
    private final Map<String, Account> accounts = new HashMap<>();

    /** The accounts that are charged above their weight, in the order in which their periods end. */
    private final Set<Account> holding = new LinkedHashSet<>();

    /** The stored groups that this leadership has not loaded yet; complete only once {@link #scanned}. */
    private Set<String> unread = new HashSet<>();

    private boolean scanned;
    private long used;

    /** What was granted before all groups were read. */
    private long grantedBlindly;

    /** The lowest total since all groups were read. It is above the budget if the state was stored under a larger one. */
    private long inherited = Long.MAX_VALUE;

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

        /** How far it may grow on the reserve; 0 unless it draws on it. */
        long ceiling;
    }

    StateAccounts(ShardMemory limits) {
        this.limits = limits;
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
        return isComplete() && !accounts.containsKey(groupId);
    }

    private boolean isComplete() {
        return scanned && unread.isEmpty();
    }

    /** @param exists whether the group exists already, which lets it draw on the reserve */
    Verdict judge(String groupId, long weight, boolean exists) {
        Account account = accounts.get(groupId);
        long growth = weight - (account == null ? 0 : account.charge);
        if (growth <= 0) {
            return Verdict.FITS;
        }
        Verdict verdict = judge(weight, growth);
        return !verdict.fits() && exists && account != null && weight <= ceilingOf(account) && hasReserve(growth)
                ? Verdict.FITS_RESERVE
                : verdict;
    }

    private Verdict judge(long weight, long growth) {
        if (weight > limits.groupBytes()) {
            return Verdict.GROUP_FULL;
        } else if (used + growth > limits.shardBytes()) {
            return Verdict.SHARD_FULL;
        }
        return isComplete() || grantedBlindly + growth <= reserve() / 2 ? Verdict.FITS : Verdict.LOADING;
    }

    private long reserve() {
        return limits.shardBytes() / 8;
    }

    private boolean hasReserve(long growth) {
        return isComplete()
                ? used + growth <= Math.max(limits.shardBytes(), Math.min(inherited, used)) + reserve()
                : grantedBlindly + growth <= reserve();
    }

    private static long ceilingOf(Account account) {
        return account.ceiling > 0 ? account.ceiling : account.charge + Math.max(MIN_OVERDRAFT, account.charge / 16);
    }

    /** Notes a decision that is carried out, before its weight is {@linkplain #set set}. */
    void grant(String groupId, long weight, Verdict verdict) {
        Account account = accounts.get(groupId);
        long growth = weight - (account == null ? 0 : account.charge);
        if (growth <= 0) {
            return;
        }
        grantedBlindly += isComplete() ? 0 : growth;
        if (account != null) {
            account.ceiling = verdict == Verdict.FITS ? 0 : ceilingOf(account);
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
        account.charge = charge;
        if (isComplete()) {
            inherited = Math.min(inherited, used);
        }
    }
}
