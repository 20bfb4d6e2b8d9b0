package io.muster.runtime.budget;

import io.muster.core.state.Group;
import io.muster.core.state.GroupMembers;
import io.muster.core.state.GroupWeight;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What each group and tenant of one leadership is charged, whether a group may grow, and which empty groups must make room (ADR 18). All
 * sizes are bytes. Confined to the shard's thread.
 */
public final class StateAccounts {
    /** A group that shrinks keeps its room for between one and two such periods, so that members that restart find it. */
    public static final long HOLD_MILLIS = 300_000;

    /** For this long after its last member has left, a group does not make room for a new group of the largest tenant. */
    public static final long RESTART_MILLIS = 60_000;

    /** What any group that exists may take from the reserve: a few usual members. */
    private static final long MIN_OVERDRAFT = 16 * 1024;

    /** Above every budget. */
    private static final long UNKNOWN = Long.MAX_VALUE / 2;

    private final ShardMemory limits;
    private final Consumer<String> evict;
    private final Map<String, Account> accounts = new HashMap<>();
    private final Tenants tenants = new Tenants();

    /** The accounts that are {@link Residence#EMPTY}, in the order in which they make room. */
    private final NavigableSet<Account> empty =
            new TreeSet<>(Comparator.<Account>comparingLong(account -> account.keptUntilMillis)
                    .thenComparing(account -> account.groupId));

    /** The accounts that are charged above their weight, in the order in which their periods end. */
    private final Set<Account> holding = new LinkedHashSet<>();

    /** The stored groups that this leadership has not loaded yet; complete only once {@link #scanned}. */
    private Set<String> unread = new HashSet<>();

    private boolean scanned;
    private long used;

    /** The part of {@link #used} that is freed once the {@link Residence#LEAVING} groups are evicted. */
    private long leaving;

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
        /** An operator allows its tenant no more groups or members. */
        TENANT_FULL,
        /** The shard's total is not known yet. */
        LOADING;

        boolean fits() {
            return this == FITS || this == FITS_RESERVE;
        }
    }

    /** Where a group is on its way out of memory. A member that joins takes it back to the start. */
    private enum Residence {
        ACTIVE,
        EMPTY,
        /** The shard needs its room. */
        LEAVING,
        EVICTED
    }

    /** Invariant: {@code weight <= peak <= charge} while it is holding; otherwise {@code weight == charge}. */
    private static final class Account {
        final String groupId;
        Tenant tenant;
        Residence residence = Residence.ACTIVE;
        int members;
        long weight;
        long charge;

        /** The highest weight of this leadership. */
        long formerWeight;

        /** See {@link #RESTART_MILLIS}. Does not change while it is {@link Residence#EMPTY}. */
        long keptUntilMillis;

        /** Its part of {@link #leaving}. */
        long leavingBytes;

        /** The highest weight of the current period. */
        long peak;

        long periodEndsMillis;

        /** How much of the charge it has drawn from the reserve. */
        long drawn;

        Account(String groupId, Tenant tenant) {
            this.groupId = groupId;
            this.tenant = tenant;
        }
    }

    /** @param evict gets the id of a group that has begun {@linkplain #isLeaving to leave}; it must not call back */
    StateAccounts(ShardMemory limits, Consumer<String> evict) {
        this.limits = limits;
        this.evict = evict;
        this.lastTotal = limits.isUnlimited() ? 0 : UNKNOWN;
    }

    /** The accounts of this node's next leadership. They inherit what it knows of the total, so a new term is no new allowance. */
    StateAccounts next() {
        StateAccounts next = new StateAccounts(limits, evict);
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

    /** Any thread. */
    Tenants tenants() {
        return tenants;
    }

    Optional<Tenant> tenantOf(String groupId) {
        return Optional.ofNullable(accounts.get(groupId)).map(account -> account.tenant);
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

    /** Whether the tenant's limit lets it have the group with so many members. */
    boolean isWithinLimit(String groupId, String name, int members) {
        Account account = accounts.get(groupId);
        if (account != null && account.tenant.name().equals(name)) {
            return account.tenant.allows(0, members - account.members);
        }
        return tenants.find(name).map(tenant -> tenant.allows(1, members)).orElse(true);
    }

    /**
     * Has empty groups make room, if there is too little.
     *
     * @param exists whether the group exists already, which lets it draw on the reserve
     */
    Verdict check(String groupId, String tenant, long weight, boolean exists, long nowMillis) {
        Account account = accounts.get(groupId);
        long growth = weight - (account == null ? 0 : account.charge);
        if (growth <= 0) {
            return Verdict.FITS;
        }
        boolean draws = exists && account != null && mayDraw(account, growth);
        if (weight > limits.groupBytes() && !draws) {
            return Verdict.GROUP_FULL;
        }
        boolean smaller = tenants.isSmaller(tenant, growth);
        makeRoom(growth, account, !draws && (exists || smaller) ? Long.MAX_VALUE : nowMillis);

        boolean restarts = account != null && (account.members == 0 || weight <= account.formerWeight);
        int halvesOfReserve = (smaller ? 1 : 0) + (exists && (smaller || restarts) ? 1 : 0);
        Verdict verdict = weight > limits.groupBytes()
                ? Verdict.GROUP_FULL
                : checkShard(growth, limits.shardBytes() + halvesOfReserve * reserve() / 2);
        if (verdict.fits() || !draws) {
            return verdict;
        }
        Verdict ofReserve = checkShard(growth, limits.shardBytes() + reserve());
        return ofReserve.fits() ? Verdict.FITS_RESERVE : ofReserve;
    }

    /**
     * Takes the room that empty groups hold for their members at once, and has the groups evicted, until the growth will fit the budget.
     *
     * @param dueMillis groups that are kept beyond this time stay
     */
    private void makeRoom(long growth, @Nullable Account growing, long dueMillis) {
        Account next = empty.isEmpty() ? null : empty.first();
        while (next != null && next.keptUntilMillis <= dueMillis) {
            // Evictions that are under way spare a group only if it has nothing that would help sooner.
            long expected = next.charge > next.weight ? used : used - leaving;
            if (expected + growth <= limits.shardBytes()) {
                return;
            }
            if (!next.equals(growing)) {
                move(next, Residence.LEAVING);
                evict.accept(next.groupId);
            }
            next = empty.higher(next);
        }
    }

    boolean isLeaving(String groupId) {
        Account account = accounts.get(groupId);
        return account != null && account.residence == Residence.LEAVING;
    }

    boolean isEvicted(String groupId) {
        Account account = accounts.get(groupId);
        return account != null && account.residence == Residence.EVICTED;
    }

    void evicted(String groupId) {
        Account account = accounts.get(groupId);
        if (account != null) {
            account.weight = GroupWeight.ofEvicted(groupId);
            move(account, Residence.EVICTED);
        }
    }

    private void move(Account account, Residence next) {
        if (account.residence == Residence.EMPTY) {
            empty.remove(account);
        }
        account.residence = next;
        leaving -= account.leavingBytes;
        account.leavingBytes = next == Residence.LEAVING ? account.weight - GroupWeight.ofEvicted(account.groupId) : 0;
        leaving += account.leavingBytes;
        if (next == Residence.EMPTY) {
            empty.add(account);
        } else if (next != Residence.ACTIVE) {
            holding.remove(account);
            charge(account, account.weight);
        }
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

    /** Charges a group that is in memory. */
    void set(Group group, long weight, long nowMillis) {
        Account account = accountOf(group);
        setMembers(account, group, nowMillis);
        account.weight = weight;
        account.peak = Math.max(account.peak, weight);
        account.formerWeight = Math.max(account.formerWeight, weight);
        charge(account, Math.max(account.charge, weight));
        hold(account, nowMillis);
    }

    /** Opens the account, or moves it to the group's present tenant. */
    private Account accountOf(Group group) {
        String tenant = group.tenant();
        Account account = accounts.get(group.id());
        if (account == null) {
            account = new Account(group.id(), tenants.of(tenant));
            accounts.put(group.id(), account);
        } else if (account.tenant.name().equals(tenant)) {
            return account;
        } else {
            tenants.add(account.tenant, -1, -account.members, -account.charge);
            account.tenant = tenants.of(tenant);
        }
        tenants.add(account.tenant, 1, account.members, account.charge);
        return account;
    }

    private void setMembers(Account account, Group group, long nowMillis) {
        GroupMembers<?> members = group.typed().members();
        if (!members.isEmpty() && account.members == 0) {
            move(account, Residence.ACTIVE);
            members.first()
                    .ifPresent(member -> account.tenant.onGroupStarted(
                            group.id(), member.profile().client().clientId()));
        } else if (members.isEmpty()
                && (account.residence == Residence.ACTIVE || account.residence == Residence.EVICTED)) {
            // A claim without a group waits for its first member.
            boolean expectsMembers = account.members > 0 || !group.exists();
            account.keptUntilMillis = expectsMembers ? nowMillis + RESTART_MILLIS : Long.MIN_VALUE;
            move(account, Residence.EMPTY);
        }
        tenants.add(account.tenant, 0, members.size() - account.members, 0);
        account.members = members.size();
    }

    /** A group that is deleted gives up its room at once. */
    void close(String groupId) {
        Account account = accounts.remove(groupId);
        if (account != null) {
            account.weight = 0;
            move(account, Residence.EVICTED);
            tenants.add(account.tenant, -1, -account.members, 0);
        }
    }

    /** Frees the room that has not been needed for a whole period, and keeps a little free, because evictions take time. */
    void expire(long nowMillis) {
        endPeriods(nowMillis);
        makeRoom(limits.shardBytes() / 256, null, nowMillis);
    }

    private void endPeriods(long nowMillis) {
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
        tenants.add(account.tenant, 0, 0, charge - account.charge);
        account.drawn = Math.max(0, account.drawn - Math.max(0, account.charge - charge));
        account.charge = charge;
    }
}
