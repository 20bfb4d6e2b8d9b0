package io.muster.core.group;

import io.muster.core.collection.Counts;
import io.muster.core.collection.PersistentMap;
import io.muster.core.message.CurrentAssignment;
import io.muster.core.message.MemberProfile;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The records of a group's members, by member id. Records may arrive in any order, so a group can be rebuilt from the store.
 *
 * @param parts by member id, including ids that have no profile yet
 * @param size number of members
 * @param statics the member that each instance id belongs to
 * @param reconciled how many members have exactly their target, by member epoch
 * @param blank the parts of an id without records
 */
public record MemberIndex<P extends MemberProfile, C extends CurrentAssignment, T>(
        PersistentMap<String, Parts<P, C, T>> parts,
        int size,
        PersistentMap<String, String> statics,
        Counts<Integer> reconciled,
        Function<String, Parts<P, C, T>> blank) {
    /** Classic members count under this, because they need no new epoch for an unchanged assignment. */
    private static final int ANY_EPOCH = Integer.MIN_VALUE;

    /**
     * The records of one member.
     *
     * @param profile the member's metadata; an id counts as a member once it has a profile
     */
    public record Parts<P extends MemberProfile, C extends CurrentAssignment, T>(
            @Nullable P profile, C current, T target) {
        boolean isMember() {
            return profile != null;
        }

        private Counts<Integer> countIfReconciled(Counts<Integer> counts, int change) {
            if (profile == null || !current.hasReached(target)) {
                return counts;
            }
            int epoch = current.memberEpoch();
            return counts.add(profile.classic() != null && epoch > 0 ? ANY_EPOCH : epoch, change);
        }
    }

    /** An index of no members. */
    public static <P extends MemberProfile, C extends CurrentAssignment, T> MemberIndex<P, C, T> empty(
            Function<String, C> atJoin, T noTarget) {
        return new MemberIndex<P, C, T>(
                PersistentMap.empty(),
                0,
                PersistentMap.empty(),
                Counts.none(),
                id -> new Parts<>(null, atJoin.apply(id), noTarget));
    }

    public Optional<Parts<P, C, T>> find(String memberId) {
        return parts.find(memberId).filter(Parts::isMember);
    }

    /** The member that has this instance id now. */
    public Optional<Parts<P, C, T>> findStatic(@Nullable String instanceId) {
        return Optional.ofNullable(instanceId).flatMap(statics::find).flatMap(this::find);
    }

    /** All members, ordered by id. */
    public List<Parts<P, C, T>> all() {
        return parts.values().stream().filter(Parts::isMember).toList();
    }

    public Optional<Parts<P, C, T>> first() {
        return size == 0 ? Optional.empty() : parts.firstValue(Parts::isMember);
    }

    public Optional<P> profile(String memberId) {
        return parts.find(memberId).map(Parts::profile);
    }

    /** Empty for an id without records. */
    public C current(String memberId) {
        return partsOf(memberId).current;
    }

    /** Whether every member has exactly what the target of this epoch gives it. */
    public boolean isReconciledTo(int assignmentEpoch) {
        return reconciled.of(assignmentEpoch) + reconciled.of(ANY_EPOCH) == size;
    }

    public MemberIndex<P, C, T> withProfile(P profile) {
        String memberId = profile.memberId();
        Parts<P, C, T> before = partsOf(memberId);
        PersistentMap<String, String> others = staticsWithout(memberId);
        return replace(
                before,
                new Parts<>(profile, before.current, before.target),
                profile.instanceId() == null ? others : others.with(profile.instanceId(), memberId));
    }

    public MemberIndex<P, C, T> withCurrent(C current) {
        Parts<P, C, T> before = partsOf(current.memberId());
        return replace(before, new Parts<>(before.profile, current, before.target), statics);
    }

    public MemberIndex<P, C, T> withTarget(String memberId, T target) {
        Parts<P, C, T> before = partsOf(memberId);
        return replace(before, new Parts<>(before.profile, before.current, target), statics);
    }

    public MemberIndex<P, C, T> without(String memberId) {
        Parts<P, C, T> before = partsOf(memberId);
        return new MemberIndex<>(
                parts.without(memberId),
                before.isMember() ? size - 1 : size,
                staticsWithout(memberId),
                before.countIfReconciled(reconciled, -1),
                blank);
    }

    private MemberIndex<P, C, T> replace(
            Parts<P, C, T> before, Parts<P, C, T> after, PersistentMap<String, String> nextStatics) {
        return new MemberIndex<>(
                parts.with(after.current.memberId(), after),
                after.isMember() && !before.isMember() ? size + 1 : size,
                nextStatics,
                after.countIfReconciled(before.countIfReconciled(reconciled, -1), 1),
                blank);
    }

    private Parts<P, C, T> partsOf(String memberId) {
        return parts.find(memberId).orElseGet(() -> blank.apply(memberId));
    }

    private PersistentMap<String, String> staticsWithout(String memberId) {
        return profile(memberId)
                .map(MemberProfile::instanceId)
                .filter(instanceId ->
                        statics.find(instanceId).filter(memberId::equals).isPresent())
                .map(statics::without)
                .orElse(statics);
    }
}
